#pragma once

// Finds and adds the Kubernetes objects of a pair. New objects go into the file of the workload, so that whatever
// applies that file, such as a kustomization, applies them too.

#include "deploy/kubernetes_workload.h"
#include "pairing/platform.h"

#include <string>

namespace halab::pairing {

using deploy::KubernetesWorkload;

/// Returns what the reader knows about the pods of `member`. Valid until PairDraft::reread().
const KubernetesWorkload& workloadOf(const PairDraft& draft, const PairMember& member);
/// Returns the server before the patch. For a new server, returns the first one of its kind.
const deploy::DeployedServer& originalServerOf(const PairDraft& draft, const PairMember& member);
/// Returns the workload of `member` before the patch. Its locations are those of the user's files.
const KubernetesWorkload& originalWorkloadOf(const PairDraft& draft, const PairMember& member);
/// Returns true if the patch changes the pod of an existing server.
bool isPodChanged(const PairDraft& draft, const PairMember& member);
/// Returns one member for each workload of this kind.
std::vector<PairMember> listWorkloadMembers(const PairDraft& draft, ServerKind kind);

/// Returns the place of the workload or operator resource of `member`.
Result<YamlPlace> findObjectOf(const PairDraft& draft, const PairMember& member);
/// Returns the place of the container of `member` in its workload.
Result<YamlPlace> findContainerOf(const PairDraft& draft, const PairMember& member);

/// Returns true if a Service of the member's cluster has this name.
bool hasService(const PairDraft& draft, const PairMember& member, const std::string& name);
/// Appends an object in the namespace of the object `neighbour`. `metadata` is YAML with its further keys.
void appendObject(PairDraft& draft, const YamlPlace& neighbour, const std::string& header, const std::string& name,
    const std::string& spec, const std::string& reason, const std::string& metadata = {});

} // namespace halab::pairing
