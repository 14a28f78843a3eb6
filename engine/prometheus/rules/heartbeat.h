#pragma once

// Recognizes heartbeat alerts, which always fire so that their absence signals a failure.

#include "promql/ast.h"

#include <string_view>

namespace halab::prometheus {

/// Returns true if the PromQL expression has neither a series selector nor a calendar function such as hour(). A call
/// to time() is allowed.
bool isConstant(const promql::Expr& expr);

/// Returns true if `text` contains a typical name of a heartbeat alert, such as "Watchdog". `text` may be a longer name
/// or a matcher. A match is only a hint, so combine it with other evidence.
bool mentionsHeartbeat(std::string_view text);

/// Guesses whether an alert is meant to fire all the time. Pass the expression of its rule wherever that is known.
/// Without it, the name decides: "Watchdog" and "dead_mans_switch" are heartbeats, but "HeartbeatMissing" is not.
bool isHeartbeatRule(std::string_view alertName, const promql::Expr* expr = nullptr);

} // namespace halab::prometheus
