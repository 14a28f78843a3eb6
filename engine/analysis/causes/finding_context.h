#pragma once

// The input of the root cause analysis: one drill finding, the trace of its run, and the drilled deployment.

#include "analysis/causes/subject.h"
#include "analysis/causes/witness.h"
#include "check/view.h"

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

using NodeNames = std::vector<std::string>;

/// Returns the mapping that begins at `place` in one of the server's files, or nullptr.
const yaml::Node* mapAt(const Server& server, const Place& place);
/// Returns the value of `key` in the mapping that begins at `map`, or nullptr.
const yaml::Node* valueAt(const Server& server, const Place& map, std::string_view key);
const ScrapeJob* jobOf(const Server& server, const std::string& name);

/// Relates the nodes and events of a finding's run to the user's configuration. The arguments must outlive it.
struct FindingContext {
    FindingContext(const Subject& drilled, const std::vector<lint::Finding>& checkFindings,
        const lab::drill::Scenario& drillScenario, const lab::drill::Finding& drillFinding, const Witness& runTrace);

    /// Those that run while the failure does its harm.
    NodeNames left(Kind kind) const;
    NodeNames nodes(Kind kind) const;
    /// Of a node. One that stands for none has no place, and no setup.
    const Server& server(const std::string& node) const;
    const lab::drill::TestAlert* testAlert() const;
    /// Those about the finding's receiver, if it names one.
    SeenEvents forReceiver(std::string_view kind, Duration since = {}) const;
    const AlertRule* rule(const std::string& node, const std::string& name) const;
    const Integration* integration(const Event& event) const;
    /// The routes of an Alertmanager that take the alert.
    std::vector<const Route*> routes(const std::string& node) const;
    /// Of a key in the configuration of a node; the file as a whole where it has none.
    Place placeOfKey(const std::string& node, std::initializer_list<std::string_view> path) const;

    const Subject& subject;
    const std::vector<lint::Finding>& linted;
    const lab::drill::Scenario& scenario;
    const lab::drill::Finding& finding;
    const Witness& trace;
    lint::View view;
    Duration from, to; ///< in which the failure keeps the alert from its receiver
};

} // namespace halab::deploy
