#include "kubernetes/selector.h"

#include <algorithm>
#include <utility>

namespace halab::k8s {

namespace {

constexpr char namespaceNameLabel[] = "kubernetes.io/metadata.name";

} // namespace

Selector Selector::ofLabels(const Labels& labels)
{
    Selector selector{.isGiven = true};
    for (const auto& [key, value] : labels)
        selector.requirements.push_back({.key = key, .values = {value}});
    return selector;
}

bool Selector::matches(const Labels& labels) const
{
    return isGiven && std::ranges::all_of(requirements, [&](const Requirement& one) {
        const auto label = labels.find(one.key);
        const bool has =
            label != labels.end() && (one.values.empty() || std::ranges::count(one.values, label->second) > 0);
        return has != one.isNegated;
    });
}

bool Selector::matchesNamespace(const std::string& name) const
{
    return canDecideNamespace(name) && matches({{namespaceNameLabel, name}});
}

bool Selector::canDecideNamespace(const std::string& name) const
{
    return std::ranges::all_of(
        requirements, [&](const Requirement& one) { return one.key == namespaceNameLabel && !name.empty(); });
}

Selector readSelector(const Field& field)
{
    field.knows({"matchLabels", "matchExpressions"});
    auto selector = Selector::ofLabels(field["matchLabels"].texts());
    selector.isGiven = field.isGiven();
    for (const Field& expression : field["matchExpressions"].items()) {
        expression.knows({"key", "operator", "values"});
        const auto operation = expression["operator"].required().choice({"In", "NotIn", "Exists", "DoesNotExist"});
        Selector::Requirement requirement{.key = expression["key"].required().text(),
            .values = expression["values"].textItems(),
            .isNegated = operation == "NotIn" || operation == "DoesNotExist"};
        if (requirement.values.empty() == operation.ends_with("In"))
            expression["values"].invalid("must be specified when `operator` is 'In' or 'NotIn', and only then");
        selector.requirements.push_back(std::move(requirement));
    }
    return selector;
}

bool mayBeSameNamespace(std::string_view a, std::string_view b) { return a == b || a.empty() || b.empty(); }

} // namespace halab::k8s
