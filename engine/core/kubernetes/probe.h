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

    /// Returns the delay until the Kubernetes probe runs for the first time. The real kubelet picks a random time
    /// within the first period. HA Lab uses `period` or `initialDelay`, whichever is longer.
    Duration firstRun() const;
    /// Returns when a readiness probe first runs. The kubelet probes a new container without waiting for the period.
    Duration firstReadinessRun() const;
    /// Returns when a liveness or readiness probe first runs, given that the container's startup probe passed at
    /// `startupPassed`.
    Duration firstRunAfterStartup(Duration startupPassed) const;
    /// Returns the time at which a probe reaches failureThreshold, if it first runs at `first` and fails every time.
    Duration lastFailure(Duration first) const { return first + (failureThreshold - 1) * period; }

    bool operator==(const ProbeTiming&) const = default;
};

/// Reads a probe's timing. Values that are missing or 0 are taken from `defaults`.
ProbeTiming readProbeTiming(const ManifestField& probe, const ProbeTiming& defaults = {});

} // namespace halab::k8s
