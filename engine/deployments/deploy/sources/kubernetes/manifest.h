#pragma once

// Kubernetes objects as read from the user's files, and helpers to inspect them.

#include "base/yaml_access.h"
#include "deploy/sources/source.h"
#include "kubernetes/selector.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::kubernetes {

/// One Kubernetes object.
struct Manifest {
    std::string group, kind; ///< The object's API group and kind, such as "apps" and "StatefulSet".
    /// The object's name in the Kubernetes cluster, including any prefix and suffix from a kustomization.
    std::string name;
    std::string originalName; ///< The name that other manifests use, without a kustomization's prefix and suffix.
    /// The object's Kubernetes namespace. Empty if the namespace is chosen only when the manifest is applied.
    std::string nameSpace;
    std::map<std::string, std::string> labels;
    std::map<std::string, std::string> podLabels; ///< Additional pod labels from a kustomization.
    std::shared_ptr<const yaml::Node> root;
    const SourceDocument* document = nullptr; ///< The containing document, or nullptr for a generated object.
    /// The data of a generated ConfigMap or Secret, by key. Use filesOf() to read it.
    std::map<std::string, SourceDocument> files;
    /// True if a hash of the content is appended to this ConfigMap's or Secret's name. Changing the content then
    /// replaces the pods that mount the object.
    bool hasNameSuffixHash = false;
    SourceLocation location;
    /// For an operator resource of kube-prometheus-stack, the user's values. Otherwise nullptr.
    std::shared_ptr<const yaml::Node> chartValues = {};
    /// For the workload of another chart, the user's values that do not become part of it. Otherwise nullptr.
    std::shared_ptr<const yaml::Node> unreadValues = {};
    std::string subchartKey = {}; ///< If a dependency of the user's chart made this object, the key of its values.
};

/// Returns the data of a ConfigMap or Secret by key. Encrypted values are marked as unknown.
std::map<std::string, SourceDocument> filesOf(const Manifest& manifest);

/// Returns the syntax in which the user changes the servers of `manifest`. A chart is recognized by its labels.
ServerSyntax syntaxOf(const Manifest& manifest);
/// Returns the objects in `document`, expanding Lists. The result is empty if it is not a manifest.
std::vector<Manifest> manifestsOf(const SourceDocument& document);

/// Returns true if `text` has `apiVersion` and `kind` keys, even if it is not valid YAML.
bool looksLikeManifest(std::string_view text);
/// Returns true if `text` contains only CustomResourceDefinitions, which are large and irrelevant to the deployment.
bool containsOnlyCrds(std::string_view text);

using k8s::mayBeSameNamespace;

/// Returns whether a selector matches the labels, or Tristate::Unknown if that depends on a template.
Tristate selects(const k8s::KubernetesSelector& selector, const k8s::Labels& labels);
/// Returns whether a LabelSelector in a manifest matches. nullptr matches nothing, and an invalid selector gives
/// Unknown.
Tristate selects(const yaml::Node* selector, const k8s::Labels& labels);
/// Returns whether `labels` contain all of `required`, as for the selector of a Service.
Tristate matchesLabels(
    const std::map<std::string, std::string>& required, const std::map<std::string, std::string>& labels);

/// Returns the integer value of a scalar, or std::nullopt for anything else, such as a template.
std::optional<int> numberOf(const yaml::Node* node);
bool isTrue(const yaml::Node* node);

} // namespace halab::deploy::kubernetes
