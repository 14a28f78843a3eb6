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

/// Returns the mapping that begins at `location` in one of the server's files, or nullptr.
const yaml::Node* mapAt(const Server& server, const Place& place);
/// Returns the value of `key` in the mapping that begins at `map`, or nullptr.
const yaml::Node* valueAt(const Server& server, const Place& map, std::string_view key);
const ScrapeJob* jobOf(const Server& server, const std::string& name);

/// Relates the nodes and events of a finding's run to the user's configuration. The arguments must outlive it.
struct FindingContext {
    FindingContext(const Subject& drilled, const std::vector<lint::Finding>& checkFindings,
        const lab::drill::Scenario& drillScenario, const lab::drill::Finding& drillFinding, const Witness& runTrace);

    /// Returns the nodes of this kind that are still available at windowEnd.
    NodeNames left(Kind kind) const;
    /// Returns all nodes of this kind that the cluster starts.
    NodeNames nodes(Kind kind) const;
    /// Returns the server that `node` simulates, or an empty Server without location and setup if there is none.
    const Server& server(const std::string& node) const;
    /// Returns the test alert that the finding is about, or nullptr.
    const lab::drill::TestAlert* testAlert() const;
    /// Returns the events of this kind from `since` on. If the finding names a receiver, only those about it.
    SeenEvents forReceiver(std::string_view kind, Duration since = {}) const;
    /// Returns the alerting rule `name` of a Prometheus, or nullptr. Prefers one whose labels match the test alert.
    const AlertRule* rule(const std::string& node, const std::string& name) const;
    /// Returns the configured integration that a notification event refers to, or nullptr.
    const Integration* integration(const Event& event) const;
    /// Returns the routes of the Alertmanager `node` that match the alert, or an empty list if it never received it.
    std::vector<const Route*> routes(const std::string& node) const;
    /// Returns the location of the value at `path` in the node's configuration, or of the whole file if there is no
    /// such key.
    Place placeOfKey(const std::string& node, std::initializer_list<std::string_view> path) const;

    const Subject& subject;
    /// What `halab check` reports for the deployment.
    const std::vector<lint::Finding>& linted;
    const lab::drill::Scenario& scenario;
    const lab::drill::Finding& finding;
    const Witness& trace;
    lint::View view;
    Duration from, to; ///< The period in which the failure keeps the alert from its receiver.
};

} // namespace halab::deploy
