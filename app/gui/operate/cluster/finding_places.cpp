#include "gui/operate/cluster/finding_places.h"

#include <QRegularExpression>

#include <algorithm>

namespace halab::app {

FindingPlaces placesOf(const deploy::lint::Finding& finding, const lab::Snapshot& snapshot)
{
    constexpr double shade = 0.7;
    FindingPlaces out;
    std::vector<const lab::NodeView*> meant;
    const auto message = QString::fromStdString(finding.message);
    for (const auto& node : snapshot.nodes) {
        const auto name = QString::fromStdString(node.name);
        const QRegularExpression word(
            QStringLiteral("(?<![\\w-])") + QRegularExpression::escape(name) + QStringLiteral("(?![\\w-])"));
        if (!message.contains(word))
            continue;
        meant.push_back(&node);
        out.nodes[name] = {.text = {}, .strength = shade};
    }
    const bool isAboutAlerts = finding.rule == "alertmanager-not-told",
               isAboutGossip = finding.rule == "cluster-not-connected";
    if (!isAboutAlerts && !isAboutGossip)
        return out;
    const auto from = isAboutAlerts ? lab::NodeKind::Prometheus : lab::NodeKind::Alertmanager;
    const auto layer = isAboutAlerts ? lab::LinkLayer::Alert : lab::LinkLayer::Gossip;
    for (const auto* one : meant) {
        for (const auto* other : meant) {
            const bool isThere = std::ranges::any_of(snapshot.links, [&](const lab::LinkView& link) {
                return link.layer == layer && link.from == one->name && link.to == other->name;
            });
            if (one != other && one->kind == from && other->kind == lab::NodeKind::Alertmanager && !isThere)
                out.missing.push_back({.from = one->name, .to = other->name, .layer = layer, .cut = true});
        }
    }
    return out;
}

} // namespace halab::app
