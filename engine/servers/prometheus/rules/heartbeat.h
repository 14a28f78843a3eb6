#pragma once

// Recognizes heartbeat alerts, which always fire so that their absence signals a failure.

#include "model/labels.h"
#include "promql/ast.h"

#include <functional>
#include <string_view>
#include <vector>

namespace halab::prometheus {

/// Returns the labels of a server's scrape targets. It is called only for an expression that reads `up`.
using TargetLabelSource = std::function<std::vector<model::Labels>()>;

/// Evaluates an alert's expression, and returns true if it fires in a healthy system and keeps firing. The only data is
/// `up` of the given targets, so an expression that reads another metric is an ordinary alert. So is one that also
/// fires when those targets are down or gone. Returns false for nullptr.
bool isHeartbeat(const promql::Expr* expr, const TargetLabelSource& targets = {});

/// Returns true for "Watchdog" or "dead_mans_switch", but not for "HeartbeatMissing". Use it only where no rule is at
/// hand, and never to decide a verdict or a route.
bool hasHeartbeatName(std::string_view alertName);

/// Returns true if `text`, such as a longer name or a matcher, contains a typical name of a heartbeat alert.
bool mentionsHeartbeat(std::string_view text);

} // namespace halab::prometheus
