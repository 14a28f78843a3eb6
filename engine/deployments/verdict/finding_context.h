#pragma once

// The input of the root cause analysis: one drill finding, the trace of its run, and the drilled deployment.

#include "lint/deployment_view.h"
#include "verdict/drill_input.h"
#include "verdict/trace_query.h"

#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::verdict {

using NodeNameList = std::vector<std::string>;

/// Returns the mapping that begins at `location` in one of the server's files, or nullptr.
const yaml::Node* mapAt(const deploy::DeployedServer& server, const SourceLocation& location);
/// Returns the value of `key` in the mapping that begins at `map`, or nullptr.
const yaml::Node* valueAt(const deploy::DeployedServer& server, const SourceLocation& map, std::string_view key);
const deploy::ScrapeJob* findScrapeJob(const deploy::DeployedServer& server, const std::string& name);

/// Maps the nodes and events of a simulated run back to the user's configuration, to explain one drill finding. The
/// constructor's arguments must outlive this object.
struct FindingContext {
    FindingContext(const DrillInput& drillInput, const std::vector<lint::CheckFinding>& findingsOfCheck,
        const drill::Scenario& drillScenario, const drill::DrillFinding& drillFinding, const TraceQuery& runTrace);

    /// Returns the nodes of this kind that survive the injected failure, meaning that they are available at the time
    /// `windowEnd`.
    NodeNameList survivors(deploy::ServerKind kind) const;
    /// Returns all nodes of this kind that the cluster starts, except agents, which cannot fire alerts.
    NodeNameList nodes(deploy::ServerKind kind) const;
    /// Returns the server that `node` simulates. If there is none, returns an empty DeployedServer, which has no
    /// location or configuration.
    const deploy::DeployedServer& server(const std::string& node) const;
    /// Returns the test alert that the finding is about, or nullptr.
    const drill::DrillTestAlert* testAlert() const;
    /// Returns the events of this kind from `since` on. If the finding names a receiver, only the events about that
    /// receiver are returned.
    TraceEventPointers receiverEvents(std::string_view kind, Duration since = {}) const;
    /// Returns the alerting rule `name` of a Prometheus, or nullptr. Prefers one whose labels match the test alert.
    const deploy::AlertRule* rule(const std::string& node, const std::string& name) const;
    /// Returns the configured integration that a notification event refers to, or nullptr.
    const deploy::DeployedIntegration* integration(const Event& event) const;
    /// Returns the integration of a receiver that has a `label` such as "webhook[1]", or nullptr.
    const deploy::DeployedIntegration* integration(
        const std::string& node, const std::string& receiverName, const std::string& label) const;
    /// Returns the labels with which the Alertmanager `node` first received the finding's alert. Empty if it never did.
    std::map<std::string, std::string> receivedLabels(const std::string& node) const;
    /// Returns the routes of the Alertmanager `node` that match the finding's alert. Returns an empty list if `node`
    /// never received the alert.
    std::vector<const deploy::DeployedRoute*> matchingRoutes(const std::string& node) const;
    /// Returns the location of the value at `path` in the node's configuration, or of the whole file if there is no
    /// such key.
    SourceLocation locationOfKey(const std::string& node, std::initializer_list<std::string_view> path) const;

    const DrillInput& input;
    /// What `halab check` reports for the deployment.
    const std::vector<lint::CheckFinding>& checkFindings;
    const drill::Scenario& scenario;
    const drill::DrillFinding& finding;
    const TraceQuery& trace;
    lint::DeploymentView view;
    Duration windowStart, windowEnd; ///< The period in which the failure keeps the alert from its receiver.
};

/// How often a Prometheus scrapes the target of an alert, and evaluates its rule.
struct AlertIntervals {
    Duration scrape{}, evaluation{};
};
/// Returns std::nullopt if `node` lacks the alert's rule.
std::optional<AlertIntervals> findAlertIntervals(
    const FindingContext& context, const std::string& node, const drill::DrillTestAlert& alert);

} // namespace halab::verdict
