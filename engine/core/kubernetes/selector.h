#pragma once

// Label selectors, which all other parts of the Kubernetes model use to choose pods, nodes and namespaces.

#include "kubernetes/manifest_field.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::k8s {

using Labels = std::map<std::string, std::string>;

/// A LabelSelector. A missing selector matches nothing, and an empty one matches everything.
struct KubernetesSelector {
    struct Requirement {
        std::string key;
        /// The label values that match. If empty, any value matches, as long as the label exists.
        std::vector<std::string> values;
        bool isNegated = false;

        bool operator==(const Requirement&) const = default;
    };

    /// False if the manifest omits the selector.
    bool isSet = false;
    std::vector<Requirement> requirements = {};

    static KubernetesSelector fromLabels(const Labels& labels);

    bool matches(const Labels& labels) const;
    /// Returns whether this selector, used as a namespaceSelector, matches the namespace `name`. Only the label that
    /// holds the namespace's name is known, so a selector that tests other labels never matches.
    bool matchesNamespace(const std::string& name) const;
    /// Returns whether the result of matchesNamespace() is reliable. Returns false if the selector tests any label
    /// other than the namespace's name. Also returns false if the selector tests the name but `name` is empty
    /// (unknown).
    bool canDecideNamespace(const std::string& name) const;

    bool operator==(const KubernetesSelector&) const = default;
};

KubernetesSelector readSelector(const ManifestField& field);

/// Returns whether two namespaces can be equal. An empty name can be any namespace, because it is chosen when the
/// manifest is applied.
bool mayBeSameNamespace(std::string_view a, std::string_view b);

} // namespace halab::k8s
