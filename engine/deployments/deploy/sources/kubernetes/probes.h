#pragma once

// Computes how long Prometheus may replay its write-ahead log before a failing probe restarts the container.

#include "deploy/deployment.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::deploy::kubernetes {

/// Returns the time within which the container must become ready. Returns std::nullopt if no startup or liveness probe
/// checks readiness, or if the timing is unknown.
std::optional<StartupDeadline> startLimitOf(const yaml::Node& container, const std::string& file);

/// Returns the time within which an operator-managed Prometheus must become ready, or std::nullopt if no limit is
/// known. `spec` belongs to the Prometheus resource. The limit comes from the operator's startup probe, with the
/// overrides in `spec.containers`.
std::optional<StartupDeadline> operatorStartLimit(const yaml::Node* spec, const SourceLocation& resourceLocation);

/// Returns a gap for each probe of `container` that asks a port or a path at which `server` is not known to answer.
std::vector<Gap> findStrayProbes(const yaml::Node& container, const std::string& file, const DeployedServer& server);

} // namespace halab::deploy::kubernetes
