#pragma once

// Adds a second pod in Kubernetes. New objects go into the file of the workload, so that whatever applies that file,
// such as a kustomization, applies them too.

#include "pairing/platform.h"

#include <map>
#include <string>

namespace halab::pairing {

/// Raises the replicas of a StatefulSet. Gives a Deployment a second one, because its pods would share one claim, and
/// have no names.
Status addWorkloadSibling(PairDraft& draft, const PairMember& first);
/// Raises the replicas of an operator resource, or in the values of a chart.
Status addManagedReplica(PairDraft& draft, ServerKind kind);

/// Returns the place of the workload or operator resource of `member`.
Result<YamlPlace> findObjectOf(const PairDraft& draft, const PairMember& member);
/// Returns the place of the container of `member` in its workload.
Result<YamlPlace> findContainerOf(const PairDraft& draft, const PairMember& member);

/// Requires other nodes than those of the pods that `selector` matches, unless the pod spec `pod` names its node.
Status addAntiAffinity(PairDraft& draft, const PairMember& first, const YamlPlace& pod, const yaml::Node& selector);
/// Appends an object in the namespace of the object `neighbour`, and returns its place.
YamlPlace appendObject(PairDraft& draft, const YamlPlace& neighbour, const std::string& header, const std::string& name,
    const std::string& spec, const std::string& reason);
/// Adds a PodDisruptionBudget for the pods that `selector` matches, unless the files may have one for `first`.
void addBudget(PairDraft& draft, const PairMember& first, const YamlPlace& object, const yaml::Node& selector);
/// Returns false for a Prometheus without a volume: a change of its pod would lose the samples.
bool mayChangePod(const PairMember& first);
std::string describeSeparateNodes();

} // namespace halab::pairing
