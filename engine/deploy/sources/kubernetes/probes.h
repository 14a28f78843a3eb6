#pragma once

// Computes how long Prometheus may replay its write-ahead log before a failing probe restarts the container.

#include "deploy/deployment.h"

#include <optional>
#include <string>

namespace halab::deploy::kubernetes {

/// Returns the time within which the container must become ready. Returns std::nullopt if no startup or liveness probe
/// checks readiness, or if the timing is unknown.
std::optional<StartupDeadline> startLimitOf(const yaml::Node& container, const std::string& file);

/// Like startLimitOf(), but for the `spec` of a Prometheus resource: uses the operator's startup probe with the
/// overrides in `containers`.
std::optional<StartupDeadline> operatorStartLimit(const yaml::Node* spec, const SourceLocation& resourceLocation);

} // namespace halab::deploy::kubernetes
