#pragma once

// Finds the heartbeat alerts of a deployment. Used by lint rules, the export and the checks of running servers.

#include "promql/ast.h"
#include "settings/prometheus_setup.h"

namespace halab::lint {

/// Evaluates `expression` with the static targets of `setup`. See prometheus::isHeartbeat().
bool isHeartbeatOf(const deploy::PrometheusSetup& setup, const promql::Expr* expression);

} // namespace halab::lint
