#pragma once

// Models when the kubelet runs a probe, and when the probe counts as failed. All times are relative to the container's
// start.

#include "base/time.h"
#include "kubernetes/manifest_field.h"

namespace halab::k8s {

/// The timing settings of a probe, with the defaults of Kubernetes.
struct ProbeTiming {
    Duration initialDelay{}, period = std::chrono::seconds{10};
    int failureThreshold = 3;

    /// Returns the time of the first run. The real kubelet picks any moment within the first period. The model uses the
    /// end of that period, or `initialDelay` if that is later.
    Duration firstRun() const;
    /// Returns the first run of a liveness or readiness probe that had to wait for the startup probe.
    Duration firstRunAfterStartup(Duration startupPassed) const;
    /// Returns the time at which a probe reaches failureThreshold, if it first runs at `first` and fails every time.
    Duration lastFailure(Duration first) const { return first + (failureThreshold - 1) * period; }

    bool operator==(const ProbeTiming&) const = default;
};

/// Reads a probe's timing. Values that are missing or 0 are taken from `defaults`.
ProbeTiming readProbeTiming(const ManifestField& probe, const ProbeTiming& defaults = {});

} // namespace halab::k8s
