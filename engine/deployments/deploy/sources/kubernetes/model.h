#pragma once

// Connects a user's manifests to the model in engine/core/kubernetes.

#include "deploy/sources/kubernetes/cluster_context.h"
#include "kubernetes/manifest_field.h"
#include "kubernetes/pod.h"

#include <string>
#include <vector>

namespace halab::deploy::kubernetes {

/// Returns true if any value under `node` contains an unrendered template.
bool containsTemplate(const yaml::Node* node);

/// Builds a k8s::Pod for each server of the Kubernetes workload `pods`. The pods' scheduling rules are left unset.
std::vector<k8s::Pod> modelPods(const PodGroup& pods);

/// Returns the labels that the StatefulSet controller adds to a pod.
std::map<std::string, std::string> statefulPodLabels(const std::string& podName, int ordinal);

/// Adds `gap`, a record of missing information, to each server of the workload `pods`.
void addWorkloadGap(ClusterContext& site, const PodGroup& pods, const Gap& gap);

/// Adds a "not checked" note (Gap) to the workload's servers for each unknown or invalid field in the manifest `file`.
/// `errors` comes from HA Lab's Kubernetes model. Errors about template placeholders are skipped, because placeholders
/// get their own notes.
void addFieldGaps(ClusterContext& site, const PodGroup& pods, const std::vector<k8s::ManifestError>& errors,
    const std::string& file, ServerAspect aspect);

} // namespace halab::deploy::kubernetes
