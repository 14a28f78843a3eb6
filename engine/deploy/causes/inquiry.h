#pragma once

// Finds the cause of one finding. Each reason rests on events of the run. The files, and what `check` finds in them,
// only say where it is written and how to change it.

#include "deploy/causes/cause.h"
#include "deploy/causes/subject.h"
#include "deploy/causes/witness.h"
#include "deploy/rules/view.h"

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// Returns the mapping that begins at `place` in one of the server's files, or nullptr.
const yaml::Node* mapAt(const Server& server, const Place& place);

/// All that it is given outlives it.
class Inquiry {
public:
    /// `linted`: what `check` finds in the subject.
    Inquiry(const Subject& subject, const std::vector<lint::Finding>& linted, const lab::drill::Scenario& scenario,
        const lab::drill::Finding& finding, const Witness& seen);

    /// Its repair, if it has one, has edits and nothing else yet.
    Cause cause() const;

private:
    using Found = std::optional<Cause>;
    using Nodes = std::vector<std::string>;

    // An alert that is lost, late or resolved, along its way (alert_way.cpp).
    Found onTheWay() const;
    Found noneLeft(Kind kind) const;
    Found notFiring() const;
    Found lacks(const std::string& node, const lab::drill::TestAlert& alert) const;
    Found startsAgain() const;
    Found firesLater() const;
    Found sendingWaits() const;
    Found notHandedOver(const Nodes& firing, const Nodes& managers) const;
    Found dropped(const std::string& node) const;

    // What the Alertmanagers did with it (alert_sending.cpp).
    Found notSent() const;
    Found sentLate() const;
    Found sentAgain() const;
    Found receiverTimesOut() const;
    Found labelsDiffer() const;
    Found notShared(const std::string& node) const;
    Found dataLost(Kind kind) const;
    Cause toNobody(const Event& decision) const;
    void addPeers(Cause& cause) const;

    // A failure for which no alert fires (unnoticed.cpp).
    Found nothingFires() const;
    Found firesTooLate() const;
    Cause noRule(const Event& sign) const;

    Cause unknown() const;

    /// Those that run while the failure does its harm.
    Nodes left(Kind kind) const;
    Nodes nodes(Kind kind) const;
    /// Of a node. One that stands for none has no place, and no setup.
    const Server& server(const std::string& node) const;
    const lab::drill::TestAlert* testAlert() const;
    /// Those about the finding's receiver, if it names one.
    SeenEvents forReceiver(std::string_view kind, Duration from = {}) const;
    const AlertRule* rule(const std::string& node, const std::string& name) const;
    const Integration* integration(const Event& event) const;
    /// The routes of an Alertmanager that take the alert.
    std::vector<const Route*> routes(const std::string& node) const;
    /// Of a key in the configuration of a node; the file as a whole where it has none.
    Place placeOfKey(const std::string& node, std::initializer_list<std::string_view> path) const;

    void show(Cause& cause, const Place& place) const;
    static void mend(Cause& cause, std::optional<edit::TextEdit> edit);
    void setFlag(Cause& cause, Kind kind, std::string_view flag, const std::string& value) const;
    /// The places, repairs and advice of the first of these rules that `check` has found; null for none.
    const lint::Finding* addLinted(Cause& cause, std::initializer_list<std::string_view> rules) const;

    const Subject& m_subject;
    const std::vector<lint::Finding>& m_linted;
    const lab::drill::Scenario& m_scenario;
    const lab::drill::Finding& m_finding;
    const Witness& m_seen;
    lint::View m_view;
    Duration m_from, m_to; ///< in which the failure keeps the alert from its receiver
};

} // namespace halab::deploy
