#include "kubernetes/selector.h"

#include <algorithm>
#include <utility>

namespace halab::k8s {

namespace {

constexpr char namespaceNameLabel[] = "kubernetes.io/metadata.name";

} // namespace

KubernetesSelector KubernetesSelector::fromLabels(const Labels& labels)
{
    KubernetesSelector selector{.isSet = true};
    for (const auto& [key, value] : labels)
        selector.requirements.push_back({.key = key, .values = {value}});
    return selector;
}

bool KubernetesSelector::matches(const Labels& labels) const
{
    return isSet && std::ranges::all_of(requirements, [&](const Requirement& requirement) {
        const auto label = labels.find(requirement.key);
        const bool isMatch = label != labels.end() &&
            (requirement.values.empty() || std::ranges::contains(requirement.values, label->second));
        return isMatch != requirement.isNegated;
    });
}

bool KubernetesSelector::matchesNamespace(const std::string& name) const
{
    return canDecideNamespace(name) && matches({{namespaceNameLabel, name}});
}

bool KubernetesSelector::canDecideNamespace(const std::string& name) const
{
    return std::ranges::all_of(requirements,
        [&](const Requirement& requirement) { return requirement.key == namespaceNameLabel && !name.empty(); });
}

KubernetesSelector readSelector(const ManifestField& field)
{
    field.checkKeys({"matchLabels", "matchExpressions"});
    auto selector = KubernetesSelector::fromLabels(field["matchLabels"].textMap());
    selector.isSet = field.isSet();
    for (const ManifestField& expression : field["matchExpressions"].items()) {
        expression.checkKeys({"key", "operator", "values"});
        const auto operation = expression["operator"].required().choice({"In", "NotIn", "Exists", "DoesNotExist"});
        KubernetesSelector::Requirement requirement{.key = expression["key"].required().text(),
            .values = expression["values"].textItems(),
            .isNegated = operation == "NotIn" || operation == "DoesNotExist"};
        if (requirement.values.empty() == operation.ends_with("In"))
            expression["values"].reportInvalid("must be specified when `operator` is 'In' or 'NotIn', and only then");
        selector.requirements.push_back(std::move(requirement));
    }
    return selector;
}

bool mayBeSameNamespace(std::string_view a, std::string_view b) { return a == b || a.empty() || b.empty(); }

} // namespace halab::k8s
