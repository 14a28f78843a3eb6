#pragma once

// Recognizes heartbeat rules, which are meant to fire all the time. Used by the linter, the drill and the exports. Code
// that has only alerts, and not their rules, uses model/heartbeat.h instead.

#include "promql/ast.h"

#include <string_view>

namespace halab::prometheus {

/// Returns true if the PromQL expression has neither a series selector nor a calendar function such as hour(). A call
/// to time() is allowed.
bool isConstant(const promql::Expr& expr);

/// Guesses whether an alerting rule is meant to fire all the time. `expr` is nullptr if the expression could not be
/// parsed. In that case only `alertName` decides.
bool isHeartbeatRule(std::string_view alertName, const promql::Expr* expr);

} // namespace halab::prometheus
