#pragma once

// Recognizes heartbeat rules, which are meant to fire all the time. Used by the linter, the drill and the exports. Code
// that has only alerts, and not their rules, uses model/heartbeat.h instead.

#include "promql/ast.h"

#include <string_view>

namespace halab::prometheus {

/// Returns whether an expression has no selector and no calendar function such as hour(). time() counts as constant.
bool isConstant(const promql::Expr& expr);

/// Guesses whether an alerting rule is meant to fire all the time. `expr` is nullptr if the expression could not be
/// parsed. In that case only `alertName` decides.
bool isHeartbeatRule(std::string_view alertName, const promql::Expr* expr);

} // namespace halab::prometheus
