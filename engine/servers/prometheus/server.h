#pragma once

// A Prometheus: everything of one node joined (cmd/prometheus/main.go).

#include "host/host.h"
#include "host/node.h"
#include "model/held_alert.h"
#include "prometheus/flags/options.h"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace halab::prometheus {

/// What the program does before anything else: with a configuration file that cannot be loaded it ends with exit code 2.
/// The error is in the log.
Status checkConfigFile(Host& host, const Options& options);

std::unique_ptr<Node> makeServer(Host& host, Options options);

/// Makes `node` send an alert as if one of its rules had produced it: with its external labels and relabelling, to the
/// Alertmanagers that it has discovered. Returns false if there are none, or if `node` is not a server from makeServer().
bool injectAlert(Node& node, const std::map<std::string, std::string>& labels, Time startsAt, Time endsAt, bool isResolved);

/// Makes the node drop its pending, firing and resolved alerts. Returns false if `node` is not from makeServer().
bool forgetAlerts(Node& node);

/// Limits /metrics to the families in `names`. Does nothing if `node` is not from makeServer().
void exposeOnlyMetrics(Node& node, const std::set<std::string>& names);

/// Returns the status of the node's alerts without changing it, or std::nullopt if `node` is not from makeServer().
/// `skew` is the offset of the node's clock.
std::optional<model::HeldAlerts> heldAlertsOf(const Node& node, Duration skew);

struct TargetCounts {
    int up = 0, scraped = 0, total = 0;
    bool isDiscovering = false; ///< True if discovery has changes that the counts do not include yet.
};
/// Returns the numbers of the node's active targets, or std::nullopt if `node` is not from makeServer().
std::optional<TargetCounts> countTargetsOf(const Node& node);
/// Returns true if `node` is from makeServer(), and each of its pending or firing rules is a heartbeat.
bool firesOnlyHeartbeats(const Node& node);

} // namespace halab::prometheus
