#pragma once

// The Kubernetes objects that a lab can simulate. The rules for scheduling, eviction and network policies are in
// engine/core/kubernetes. docs/kubernetes.md lists the limits of the model.

#include "base/time.h"
#include "kubernetes/budget.h"
#include "kubernetes/network_policy.h"
#include "kubernetes/probe.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab::kubernetes {

using k8s::Labels;

struct ContainerProbe {
    std::optional<std::string> path; ///< the httpGet path; std::nullopt for a tcpSocket probe
    std::uint16_t port = 0;
    k8s::ProbeTiming timing;
    Duration timeout{};
    int successThreshold = 0;

    bool operator==(const ContainerProbe&) const = default;
};

struct PodTemplate {
    Labels labels, annotations;
    std::string containerName, image;
    std::vector<k8s::ContainerPortSpec> ports;
    std::optional<ContainerProbe> startup, liveness, readiness;
    Duration gracePeriod{};
    k8s::SchedulingRules scheduling;

    bool operator==(const PodTemplate&) const = default;
};

/// A StatefulSet whose pods are the lab nodes named NAME-0, NAME-1 and so on.
struct StatefulSet {
    std::string name, serviceName;
    int replicas = 0;
    k8s::KubernetesSelector selector;
    PodTemplate podTemplate;

    std::string podName(int ordinal) const { return name + "-" + std::to_string(ordinal); }
};

struct LabPod {
    std::string name;
    PodTemplate spec;
    std::string machine;
    bool isReady = false;

    /// Converts the pod to the type that engine/core/kubernetes works with.
    k8s::Pod toModel() const
    {
        k8s::Pod pod{.labels = spec.labels,
            .ports = spec.ports,
            .scheduling = spec.scheduling,
            .node = machine,
            .isReady = isReady};
        pod.labels[k8s::podNameLabel] = name;
        return pod;
    }
};

struct ManifestObjects {
    std::vector<StatefulSet> statefulSets;
    std::vector<k8s::PodDisruptionBudget> budgets;
    std::vector<k8s::NetworkPolicy> policies;
    std::set<std::string> names; ///< the kind and name of every object, such as "StatefulSet/prometheus"
};

} // namespace halab::lab::kubernetes
