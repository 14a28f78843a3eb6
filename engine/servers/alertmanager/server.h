#pragma once

// An Alertmanager: everything of one node joined (cmd/alertmanager/main.go).

#include "alertmanager/options.h"
#include "host/host.h"
#include "host/node.h"
#include "model/held_alert.h"

#include <memory>
#include <optional>
#include <set>
#include <string>

namespace halab::alertmanager {

std::unique_ptr<Node> makeServer(Host& host, Options options);

/// Returns the status of the node's alerts without changing it, or std::nullopt if `node` is not from makeServer().
/// `steadyEpoch` is the lab time at which Clock::elapsed() was zero, and `skew` the offset of the node's clock.
std::optional<model::HeldAlerts> heldAlertsOf(
    const Node& node, Time steadyEpoch, Duration skew, std::size_t countMax = model::heldAlertsMax);

/// Makes the node drop its alerts, groups and notification log. It keeps its silences, peers and loaded configuration.
/// Returns false if `node` is not from makeServer().
bool forgetAlerts(Node& node);

/// Limits /metrics to the families in `names`. Does nothing if `node` is not from makeServer().
void exposeOnlyMetrics(Node& node, const std::set<std::string>& names);

} // namespace halab::alertmanager
