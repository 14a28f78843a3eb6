#pragma once

// PodDisruptionBudgets and the eviction API. tests/oracle/labs/control_plane_test.cpp compares this with a real API
// server.

#include "kubernetes/pod.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::k8s {

struct PodDisruptionBudget {
    /// A number or percentage of pods.
    struct Amount {
        int number = 0;
        bool isPercent = false;
    };

    std::string name, nameSpace;
    KubernetesSelector selector;
    std::optional<Amount> minAvailable, maxUnavailable;
    /// True if unhealthyPodEvictionPolicy is AlwaysAllow. Pods that are not ready may then be evicted regardless of the
    /// budget.
    bool alwaysEvictsUnhealthy = false;

    bool covers(const Pod& pod) const
    {
        return mayBeSameNamespace(nameSpace, pod.nameSpace) && selector.matches(pod.labels);
    }
};

PodDisruptionBudget readBudget(const ManifestField& spec, const std::string& name, const std::string& nameSpace = {});

struct EvictionDecision {
    bool isAllowed = true;
    /// The budgets that cover the pod. If there are several, eviction is always rejected.
    std::vector<const PodDisruptionBudget*> budgets = {};
    /// How many pods must stay healthy. Set only if exactly one budget covers the pod and that budget has minAvailable
    /// or maxUnavailable.
    std::optional<int> desiredHealthy = {};
    int currentHealthy = 0;
};

/// Decides whether a running pod may be evicted. `pods` holds all replicas of all workloads, including `pod`.
EvictionDecision decideEviction(
    const Pod& pod, const std::vector<Pod>& pods, const std::vector<PodDisruptionBudget>& budgets);

} // namespace halab::k8s
