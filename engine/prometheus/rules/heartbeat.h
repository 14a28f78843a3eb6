#pragma once

// The definition of a heartbeat, for the linter, the drill and the exports. Code that sees only alerts, and not their
// rules, uses the part of it in model/heartbeat.h.

#include "promql/ast.h"

#include <string_view>

namespace halab::prometheus {

/// Returns whether an expression depends neither on series nor on the calendar.
bool isConstant(const promql::Expr& expr);

/// Returns whether an alerting rule is meant to fire all the time. `expr` is nullptr if it could not be parsed.
bool isHeartbeatRule(std::string_view alertName, const promql::Expr* expr);

} // namespace halab::prometheus
