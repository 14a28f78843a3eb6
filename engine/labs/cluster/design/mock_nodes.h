#pragma once

// Builds the nodes that answer for real services and scrape targets, and gives nodes further addresses.

#include "base/yaml.h"
#include "cluster/nodes/services.h"
#include "exercise/exercise.h"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

/// Returns a valid, unused node name derived from `preferred`, and adds it to `taken`. "monitoring/prometheus:0"
/// becomes "monitoring-prometheus-0". A name longer than `lengthMax` loses its middle; the default leaves space for a
/// numeric suffix in a DNS label.
std::string claimNodeName(std::string_view preferred, std::set<std::string>& taken, std::size_t lengthMax = 60);

/// Formats the shortest entry of NodeSpec::names that routes `endpoint` to the node's `nodePort`, such as
/// "192.0.2.11:9095:9093".
std::string formatNodeAlias(const NodeSpec& node, const Endpoint& endpoint, std::uint16_t nodePort);
/// Adds `name` to NodeSpec::names unless it is already there.
void addNodeAlias(NodeSpec& node, const std::string& name);

/// Returns a node without addresses, named by claimNodeName().
NodeSpec makeMockNode(NodeKind kind, std::string_view name, std::set<std::string>& taken);

void addServiceAlias(NodeSpec& receiver, const NotificationEndpoint& service);
void addTargetAliases(NodeSpec& target, const std::vector<Endpoint>& endpoints);

/// Returns "1 target" or "12 targets".
std::string formatTargetCount(std::size_t count);
/// Returns NodeSpec::plays for the mock of these targets.
std::string describeJobTargets(const std::string& job, const std::vector<Endpoint>& endpoints);

} // namespace halab::lab
