#pragma once

// The parts of a pod that matter for availability.

#include "kubernetes/selector.h"

#include <string>
#include <vector>

namespace halab::k8s {

struct ContainerPortSpec {
    std::string protocol, name;
    int number = 0;

    bool operator==(const ContainerPortSpec&) const = default;
};

/// A term of podAntiAffinity, or a topologySpreadConstraint.
struct SeparationRule {
    KubernetesSelector selector;
    std::string topologyKey;
    bool isRequired = false;
    std::vector<std::string> matchLabelKeys = {};

    // Anti-affinity only. If neither is given, the term applies to the pod's own namespace.
    std::vector<std::string> namespaces = {};
    KubernetesSelector namespaceSelector = {};

    // Spread constraints only.
    int maxSkew = 1, minDomains = 1;
    bool honorsNodeAffinity = true, honorsTaints = false;

    bool operator==(const SeparationRule&) const = default;
};

struct SchedulingRules {
    std::vector<SeparationRule> antiAffinity = {}, spread = {};
    /// The nodeSelector and the required nodeAffinity. A node must match at least one term. An empty list allows every
    /// node.
    std::vector<KubernetesSelector> nodeTerms = {};
    /// The pod's spec.nodeName. If set, the pod goes to this node and bypasses the scheduler.
    std::string nodeName = {};
    std::vector<int> hostPorts = {};

    bool operator==(const SchedulingRules&) const = default;
};

struct Pod {
    std::string nameSpace = {};
    Labels labels = {};
    std::vector<ContainerPortSpec> ports = {};
    SchedulingRules scheduling = {};
    std::string node = {}; ///< The Kubernetes node that the pod is bound to. Empty while the pod is pending.
    bool isReady = true;
};

/// The label with which a StatefulSet identifies each of its pods.
inline constexpr char podNameLabel[] = "statefulset.kubernetes.io/pod-name";

} // namespace halab::k8s
