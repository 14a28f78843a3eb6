#pragma once

// Objects of Kubernetes, as files have them.

#include "deploy/sources/source.h"
#include "kubernetes/selector.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::kubernetes {

struct Manifest {
    std::string group, kind; ///< "apps", "StatefulSet"
    std::string name; ///< as the cluster has it
    std::string writtenName; ///< as other manifests name it: without what a kustomization puts before and behind it
    std::string nameSpace; ///< empty = whoever applies it says it
    std::map<std::string, std::string> labels;
    std::map<std::string, std::string> podLabels; ///< that its pods get beside their own
    std::shared_ptr<const yaml::Node> root;
    const Document* document = nullptr; ///< that it stands in
    std::map<std::string, Document> files; ///< of a ConfigMap or Secret that was made from files
    bool changesItsName = false; ///< with its content, so that its pods are replaced
    Place place;
};

/// The files of a ConfigMap or a Secret by their keys. What is encrypted is not known.
std::map<std::string, Document> filesOf(const Manifest& manifest);

/// All objects of a document, those of a List too. None if it is something else.
std::vector<Manifest> manifestsOf(const Document& document);

/// Whether a text is meant to be a manifest, even if it is no YAML.
bool looksLikeManifest(std::string_view text);
/// What resources may say is long, and tells nothing about a deployment.
bool holdsOnlyDefinitions(std::string_view text);

using k8s::mayBeSameNamespace;

/// Returns whether a selector matches the labels, or Answer::Unknown if that depends on a template.
Answer selects(const k8s::Selector& selector, const k8s::Labels& labels);
/// The same for a LabelSelector in a manifest. nullptr matches nothing, and an invalid selector is unknown.
Answer selects(const yaml::Node* selector, const k8s::Labels& labels);
/// The same of a plain map of labels, as a Service has it.
Answer selectsAll(const std::map<std::string, std::string>& wanted, const std::map<std::string, std::string>& labels);

/// A number that is written down; nothing for a template.
std::optional<int> numberOf(const yaml::Node* node);
bool isTrue(const yaml::Node* node);
/// The scalar of a member, empty if there is none.
std::string memberText(const yaml::Node* node, std::string_view key);
/// A member of a member: `path` has dots between the keys.
const yaml::Node* memberAt(const yaml::Node* node, std::string_view path);

} // namespace halab::deploy::kubernetes
