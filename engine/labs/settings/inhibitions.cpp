#include "settings/inhibitions.h"

#include "alertmanager/inhibit/inhibitor.h"
#include "base/yaml_writer.h"

#include <algorithm>
#include <memory>

namespace halab::deploy {

InhibitRules readInhibitRules(const yaml::Node& root)
{
    const yaml::Node* list = root.find("inhibit_rules");
    if (list == nullptr)
        return {};
    auto config = alertmanager::loadConfig(
        "route: {receiver: a}\nreceivers: [{name: a}]\ninhibit_rules: " + yaml::formatFlowYaml(*list), {},
        alertmanager::newestRelease());
    return config ? std::move(config->inhibitRules) : InhibitRules();
}

std::function<bool(const model::Labels&)> makeInhibitionTest(
    const InhibitRules& rules, const std::vector<model::Labels>& sources)
{
    std::vector<alertmanager::InhibitRule> active;
    for (const alertmanager::InhibitRuleConfig& rule : rules)
        active.emplace_back(rule, alertmanager::defaultRelease());
    for (const model::Labels& labels : sources) {
        const auto alert = std::make_shared<alertmanager::Alert>();
        alert->labels = labels;
        for (alertmanager::InhibitRule& rule : active)
            rule.add(alert);
    }
    return [active = std::move(active)](const model::Labels& target) {
        return std::ranges::any_of(active, [&](const auto& rule) { return rule.inhibitedBy(target, {}) != nullptr; });
    };
}

} // namespace halab::deploy
