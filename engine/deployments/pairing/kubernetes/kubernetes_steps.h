#pragma once

// The parts of the Kubernetes platform, which kubernetes_platform.cpp puts together.

#include "pairing/kubernetes/kubernetes_objects.h"

#include <string>
#include <vector>

namespace halab::pairing {

// kubernetes_workloads.cpp

/// Raises the replicas of a StatefulSet. Gives a Deployment a second one, because its pods would share one claim, and
/// have no names.
Status addWorkloadSibling(PairDraft& draft, const PairMember& first);
/// Mounts the Secret `name` at `folder` in each workload of the Alertmanagers.
Status mountWorkloadSecret(
    PairDraft& draft, const std::string& name, const std::string& folder, const std::string& reason);

// kubernetes_managed.cpp

/// Raises the replicas of an operator resource, or in the values of a chart.
Status addManagedReplica(PairDraft& draft, ServerKind kind);
/// Like mountWorkloadSecret(). For the operator, `folder` must be the one that it uses for this Secret.
Status mountManagedSecret(
    PairDraft& draft, const std::string& name, const std::string& folder, const std::string& reason);
/// Each sets the chart's values for this, unless other values override them.
void separateChartPods(PairDraft& draft, ServerKind kind);
void addChartBudget(PairDraft& draft, ServerKind kind);

// kubernetes_names.cpp

/// Returns a DNS name that Kubernetes promises, and that leads only to `member`, or an empty string.
std::string findPodHostName(const PairDraft& draft, const PairMember& member);
/// Adds a headless Service for each pod that findPodHostName() has no name for.
Status addPodServices(PairDraft& draft);
/// Keeps other Alertmanagers, which may get the address of a lost pod, out of a new cluster.
Status labelGossipCluster(PairPlatform& platform);

// kubernetes_safeguards.cpp

/// Fails if a new pod would get no volume.
Status checkClaims(PairDraft& draft, ServerKind kind);
/// Adds what the replicas lack: separate nodes, a disruption budget, and an update that can finish.
Status addSafeguards(PairDraft& draft, ServerKind kind);
/// Returns the list item that requires other nodes than those of the pods that `selector` matches.
std::string formatAntiAffinityTerm(const yaml::Node& selector);
/// Returns the list of required terms in the pod spec `pod`.
YamlPlace antiAffinityTermsOf(const YamlPlace& pod);
std::string describeSeparateNodes();
std::string describeBudget();

// kubernetes_rollout.cpp

/// Fails if two files define an object of a changed file differently.
Status checkSingleDefinitions(const PairDraft& draft);
/// Returns true if the rollout replaces the pod of an existing server.
bool isPodReplaced(const PairDraft& draft, const PairMember& member);
action::Words enterPod(const PairDraft& draft, const PairMember& member);
/// Returns the action that runs kubectl in the namespace of `member`.
action::RunKubectl makeKubectlAction(const PairDraft& draft, const PairMember& member, action::Words arguments);
std::vector<RolloutStep> describeKubernetesRollout(PairDraft& draft);
std::vector<RolloutStep> describeKubernetesUndo(PairDraft& draft);

} // namespace halab::pairing
