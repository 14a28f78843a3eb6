#pragma once

// When the kubelet runs a probe, and when it gives up. All times count from the start of the container.

#include "base/time.h"
#include "kubernetes/field.h"

namespace halab::k8s {

/// The defaults are those of Kubernetes.
struct ProbeTiming {
    Duration initialDelay{}, period = std::chrono::seconds{10};
    int failureThreshold = 3;

    /// The real kubelet chooses any moment within the first period. The model takes the latest.
    Duration firstRun() const;
    /// Returns the first run of a liveness or readiness probe that had to wait for the startup probe.
    Duration firstRunAfterStartup(Duration startupPassed) const;
    /// Returns when a probe that always fails reaches its threshold.
    Duration lastFailure(Duration first) const { return first + (failureThreshold - 1) * period; }

    bool operator==(const ProbeTiming&) const = default;
};

/// A value that is missing or 0 is taken from `defaults`.
ProbeTiming readProbeTiming(const Field& probe, const ProbeTiming& defaults = {});

} // namespace halab::k8s
