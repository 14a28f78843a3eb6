#pragma once

// Decides whether a second pod like the first is safe. That concerns a copied workload and a scaled one alike.

#include "pairing/kubernetes/kubernetes_objects.h"

namespace halab::pairing {

/// The keys of the `spec` of a Deployment or a StatefulSet, of a pod spec, of a container and of a pod's volume.
const CopyTable& workloadCopyRules();
const CopyTable& podCopyRules();
const CopyTable& containerCopyRules();
const CopyTable& volumeCopyRules();

/// Fails, with the line, if a second pod might act on the first server, or could not start beside it.
Status checkSecondPod(const PairDraft& draft, const PairMember& first);

} // namespace halab::pairing
