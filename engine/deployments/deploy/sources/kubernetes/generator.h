#pragma once

// Implements the kustomize generators for ConfigMaps, Secrets and Helm charts.

#include "deploy/sources/kubernetes/manifest.h"

#include <string>
#include <vector>

namespace halab::deploy::kubernetes {

/// Adds the output of the kustomization's `configMapGenerator` and `secretGenerator` to `objects`.
void runGenerators(DeploymentInput& input, const SourceDocument& kustomization, const std::string& folder,
    std::vector<Manifest>& objects);

/// The made-up Kubernetes `kind` of a manifest that wraps an entry of a kustomization's `helmCharts`.
/// makeChartManifest() creates these manifests.
inline constexpr std::string_view kustomizeChartKind = "HelmChartOfAKustomization";

/// Wraps an entry of `helmCharts` in a manifest. Manifest::root is the entry, and Manifest::files holds the values
/// files. Later files override earlier ones.
Manifest makeChartManifest(
    DeploymentInput& input, const SourceDocument& kustomization, const yaml::Node& entry, const std::string& folder);

} // namespace halab::deploy::kubernetes
