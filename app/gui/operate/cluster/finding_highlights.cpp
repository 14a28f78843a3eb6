#include "gui/operate/cluster/finding_highlights.h"

#include "base/i18n.h"
#include "lint/finding_message.h"
#include "lint/rule.h"

#include <algorithm>

namespace halab::app {

FindingHighlights highlightsForFinding(
    const std::string& rule, const std::vector<std::string>& subjects, const lab::Snapshot& snapshot)
{
    constexpr double highlightStrength = 0.7;
    FindingHighlights out;
    std::vector<const lab::NodeView*> mentionedNodes;
    for (const auto& node : snapshot.nodes) {
        if (!lint::isAmongSubjects(node.name, subjects))
            continue;
        mentionedNodes.push_back(&node);
        out.nodes[QString::fromStdString(node.name)] = {.text = {}, .strength = highlightStrength};
    }
    const auto* definition = lint::findRule(rule);
    if (definition == nullptr || definition->missingLink == lint::MissingLink::None)
        return out;
    const bool isAboutAlerts = definition->missingLink == lint::MissingLink::Alerts;
    const auto sourceKind = isAboutAlerts ? lab::NodeKind::Prometheus : lab::NodeKind::Alertmanager;
    const auto layer = isAboutAlerts ? lab::LinkLayer::Alert : lab::LinkLayer::Gossip;
    for (const auto* source : mentionedNodes) {
        for (const auto* target : mentionedNodes) {
            const bool linkExists = std::ranges::any_of(snapshot.links, [&](const lab::LinkView& link) {
                return link.layer == layer && link.from == source->name && link.to == target->name;
            });
            if (source != target && source->kind == sourceKind && target->kind == lab::NodeKind::Alertmanager &&
                !linkExists)
                out.missingLinks.push_back({.from = source->name,
                    .to = target->name,
                    .layer = layer,
                    .cut = true,
                    .fault = I18n::tr("not configured")});
        }
    }
    return out;
}

} // namespace halab::app
