// Decides which links of the topology diagram are drawn, and creates their figures.

#include "cluster/picture/figures.h"
#include "cluster/picture/link_routing.h"

#include <algorithm>
#include <cmath>
#include <ranges>

namespace halab::lab::picture {

namespace {

constexpr double faintOpacity = 0.16, strongOpacity = 0.9;

bool isAlive(const NodeView& node)
{
    return node.state != NodeState::Stopped && node.state != NodeState::Killed && node.state != NodeState::Failed;
}

bool touches(const LinkView& link, const std::string& card) { return link.from == card || link.to == card; }

bool isSelected(const LinkView& link, const DiagramFocus& focus)
{
    return focus.selectedLink && focus.selectedLink->layer == link.layer && touches(link, focus.selectedLink->from) &&
        touches(link, focus.selectedLink->to);
}

/// Returns the name of the card whose links are emphasized. The hovered card takes precedence over the selected card.
/// Returns an empty string if there is neither.
const std::string& focusedCard(const DiagramFocus& focus)
{
    return focus.hovered.empty() ? focus.selected : focus.hovered;
}

/// Returns true if `link` carries the alert that the user follows, or the samples that make it fire.
bool isOnWay(const DiagramPlan& plan, const LinkView& link, const DiagramFocus& focus)
{
    const bool carriesAlert = link.layer == LinkLayer::Alert || link.layer == LinkLayer::Notification ||
        (link.layer == LinkLayer::Scrape && plan.cardOf(link.to)->kind == NodeKind::Target);
    return focus.way && carriesAlert && focus.way->contains(link.from) && focus.way->contains(link.to) && !link.cut &&
        isAlive(*plan.cardOf(link.from)) && isAlive(*plan.cardOf(link.to));
}

/// Lights a line on the followed way, and makes any other faint.
void styleForWay(Figure& line, LinkLayer layer, bool isLit)
{
    line.opacity = isLit ? 1 : faintOpacity;
    if (!isLit)
        return;
    line.color = layer == LinkLayer::Notification ? DiagramColor::Notification : DiagramColor::Alert;
    line.width = std::max(line.width, 2.2);
}

void styleAsBroken(Figure& line, bool isCut)
{
    line.color = isCut ? DiagramColor::Alert : DiagramColor::Muted;
    line.width = 1.4;
    line.stroke = isCut ? Figure::Stroke::Dotted : line.stroke;
}

void addLineWithArrowhead(Figure line, bool hasArrowhead, Figures& out)
{
    constexpr double length = 7, half = 3.2;
    const Point tip = line.points.back();
    const auto isFar = [&](const Point& point) { return std::hypot(tip.x - point.x, tip.y - point.y) >= length / 2; };
    if (const auto back = std::ranges::find_if(std::views::reverse(line.points), isFar);
        hasArrowhead && back != line.points.rend()) {
        const double tipDistance = std::hypot(tip.x - back->x, tip.y - back->y);
        const double x = (tip.x - back->x) / tipDistance, y = (tip.y - back->y) / tipDistance;
        const Polyline corners{tip, {tip.x - x * length - y * half, tip.y - y * length + x * half},
            {tip.x - x * length + y * half, tip.y - y * length - x * half}};
        out.push_back({.kind = Figure::Kind::Line,
            .box = boundsOf(corners),
            .fill = line.color,
            .opacity = line.opacity,
            .points = corners});
    }
    out.push_back(std::move(line));
}

void addDeadEndLine(const LinkView& link, Polyline path, Figures& out)
{
    auto line = lineFigure(link.layer, std::move(path), false);
    line.color = DiagramColor::Pending;
    line.stroke = Figure::Stroke::Dotted;
    line.opacity = strongOpacity;
    addLineWithArrowhead(std::move(line), true, out);
}

void addBundleLines(const DiagramScene& scene, std::size_t bundleIndex, const DiagramFocus& focus, Figures& out)
{
    const auto& plan = scene.plan;
    const auto& bundle = plan.bundles[bundleIndex];
    const auto& geometry = scene.layout.bundles[bundleIndex];
    std::set<std::string> busy, connected, lit; // cards with an active link, an uncut one, and one on the way
    for (const auto& link : plan.links) {
        if (plan.bundleOf(link) != &bundle || link.cut)
            continue;
        connected.insert({link.from, link.to});
        if (isLinkActive(plan, link) && isAlive(*plan.cardOf(link.from)))
            busy.insert({link.from, link.to});
        if (isOnWay(plan, link, focus))
            lit.insert({link.from, link.to});
    }
    const bool isDimmed = bundle.from.contains(focusedCard(focus)) || bundle.to.contains(focusedCard(focus));
    const auto opacity = [&](bool isActive) {
        const double normalOpacity = isActive ? strongOpacity : focus.idleOpacity + faintOpacity;
        return isDimmed ? faintOpacity : normalOpacity;
    };
    for (const auto& path : geometry.trunk) {
        auto line = lineFigure(bundle.layer, path, false);
        line.width = bundle.layer == LinkLayer::Gossip ? 2.2 : line.width * 2;
        line.opacity = opacity(!busy.empty());
        if (focus.way)
            styleForWay(line, bundle.layer, !lit.empty());
        out.push_back(std::move(line));
    }
    for (const auto* stubs : {&geometry.sourceStubs, &geometry.targetStubs}) {
        for (const auto& [card, path] : *stubs) {
            const bool isCut = !connected.contains(card) || plan.cutOffFrameOf(card),
                       works = !isCut && isAlive(*plan.cardOf(card));
            auto line = lineFigure(bundle.layer, {path.back(), path.front()}, false);
            if (!works)
                styleAsBroken(line, isCut);
            line.opacity = opacity(isCut || (works && busy.contains(card))) * (works || isCut ? 1 : 0.6);
            if (focus.way && !isCut)
                styleForWay(line, bundle.layer, lit.contains(card));
            addLineWithArrowhead(std::move(line), works && stubs == &geometry.targetStubs, out);
        }
    }
}

} // namespace

Figure lineFigure(LinkLayer layer, Polyline points, bool isBusy)
{
    const auto box = boundsOf(points);
    Figure line{.kind = Figure::Kind::Line, .box = box, .color = DiagramColor::Scrape, .points = std::move(points)};
    switch (layer) {
    case LinkLayer::Alert:
        line.color = isBusy ? DiagramColor::Alert : DiagramColor::Muted;
        line.width = isBusy ? 2.0 : 1.5;
        break;
    case LinkLayer::Gossip:
        line.color = DiagramColor::Gossip;
        line.width = 1.8;
        line.stroke = Figure::Stroke::Dashed;
        break;
    case LinkLayer::Notification:
        line.color = DiagramColor::Notification;
        line.width = isBusy ? 2.6 : 1.5;
        break;
    case LinkLayer::Write:
        line.width = 1.6;
        break;
    case LinkLayer::Scrape:
        break;
    }
    return line;
}

LinkVisibility linkVisibility(const DiagramPlan& plan, const LinkView& link, const DiagramFocus& focus)
{
    const auto *source = plan.cardOf(link.from), *target = plan.cardOf(link.to);
    if (!source || !target || focus.hiddenLayers.contains(link.layer))
        return LinkVisibility::Hidden;
    const bool isLarge = !plan.bundles.empty();
    const bool isShownByFrame = isLarge && link.cut && plan.cutOffFrameOf(link.from) != plan.cutOffFrameOf(link.to);
    const bool isNotable =
        ((link.cut || link.degraded) && !isShownByFrame) || !link.deadEnd.empty() || isSelected(link, focus);
    if (plan.bundleOf(link))
        return isNotable || touches(link, focusedCard(focus)) ? LinkVisibility::Separate : LinkVisibility::InBundle;
    if (link.layer != LinkLayer::Scrape || target->kind == NodeKind::Target ||
        focus.cardsWithScrapeCount.contains(link.to))
        return LinkVisibility::Separate;
    if (link.cut && plan.bundleOf({.from = link.from, .to = link.to, .layer = LinkLayer::Alert}))
        return LinkVisibility::Hidden; // their alert link already shows the cut
    // In a large diagram, scrapes between servers would hide the node's other links.
    const bool watchesPeer = source->kind == target->kind;
    return isNotable || (!isLarge && (watchesPeer || touches(link, focusedCard(focus)) || !isAlive(*target)))
        ? LinkVisibility::Separate
        : LinkVisibility::Hidden;
}

Polyline linkPath(const DiagramScene& scene, const LinkView& link, const DiagramFocus& focus)
{
    if (linkVisibility(scene.plan, link, focus) != LinkVisibility::InBundle)
        return routeLink(scene.layout, link);
    return pathAlongBundle(
        scene.layout.bundles[std::size_t(scene.plan.bundleOf(link) - scene.plan.bundles.data())], link);
}

bool isLinkActive(const DiagramPlan& plan, const LinkView& link)
{
    if (link.delivery == LinkDelivery::None)
        return false;
    if (link.layer == LinkLayer::Alert && plan.cardOf(link.from)->badgeKind == "ok")
        return false; // a heartbeat is no reason for a red link
    const auto& holder = plan.cardOf(link.from)->kind == NodeKind::Balancer ? link.to : link.from;
    const bool fires = link.layer == LinkLayer::Alert && plan.cardOf(holder)->alertsFiring > 0;
    return fires || link.layer == LinkLayer::Gossip || (link.layer != LinkLayer::Scrape && link.messagesPerSecond > 0);
}

bool carriesOnlyResolved(const DiagramPlan& plan, const LinkView& link)
{
    const auto& alerts = plan.cardOf(plan.cardOf(link.from)->kind == NodeKind::Balancer ? link.to : link.from)->alerts;
    const auto fires = [](const model::HeldAlert& alert) {
        return !alert.isResolved && alert.phase != model::AlertPhase::Pending;
    };
    return link.layer == LinkLayer::Alert && alerts && std::ranges::none_of(*alerts, fires) &&
        std::ranges::any_of(*alerts, &model::HeldAlert::isResolved);
}

void addLine(const DiagramScene& scene, const LinkView& link, const DiagramFocus& focus, Figures& out)
{
    const auto& plan = scene.plan;
    auto path = routeLink(scene.layout, link);
    if (path.empty())
        return;
    const auto &source = *plan.cardOf(link.from), &target = *plan.cardOf(link.to);
    const bool isGossip = link.layer == LinkLayer::Gossip, isLarge = !plan.bundles.empty();
    // Old recordings and observed clusters provide only member counts.
    const bool areAlone = isGossip && !source.isPlanOnly && source.members < 2 && target.members < 2;
    if (!link.cut && !link.deadEnd.empty())
        return addDeadEndLine(link, std::move(path), out);
    if (!link.cut && (link.areNotPeers || areAlone))
        return;
    if (isGossip && link.to < link.from) // aligns the dashes of both directions
        std::ranges::reverse(path);
    const bool works = isAlive(source) && isAlive(target) && !link.cut;
    const bool knowsSenders =
        (link.layer == LinkLayer::Notification || link.layer == LinkLayer::Alert) && focus.senders.contains(link.to);
    const bool isActive = knowsSenders
        ? link.delivery != LinkDelivery::None && focus.senders.at(link.to).contains(link.from)
        : isLinkActive(plan, link);
    auto line = lineFigure(link.layer, std::move(path), isActive);
    if (!isActive && (knowsSenders || link.delivery != LinkDelivery::Unknown))
        line.color = DiagramColor::Muted;
    else if (isActive && carriesOnlyResolved(plan, link))
        line.color = DiagramColor::Ok;
    if (!works)
        styleAsBroken(line, link.cut);
    else if (link.degraded && isLarge)
        line.color = DiagramColor::Pending;
    const bool standsOut = isLarge && (link.cut || link.degraded || (works && touches(link, focusedCard(focus))));
    const bool watchesPeer = works && source.kind == target.kind && link.delivery != LinkDelivery::None;
    line.opacity = (works && isActive) || watchesPeer || standsOut ? strongOpacity : focus.idleOpacity;
    if (!focus.hovered.empty() && !touches(link, focus.hovered))
        line.opacity = faintOpacity;
    if (focus.way && !link.cut)
        styleForWay(line, link.layer, isOnWay(plan, link, focus));
    if (isSelected(link, focus)) {
        out.push_back({.kind = line.kind,
            .box = line.box,
            .color = DiagramColor::Accent,
            .opacity = 0.25,
            .width = 8,
            .points = line.points});
        line.opacity = 1;
    }
    addLineWithArrowhead(std::move(line), works && !isGossip, out);
}

void addLines(const DiagramScene& scene, const DiagramFocus& focus, Figures& out)
{
    for (std::size_t i = 0; i < scene.plan.bundles.size(); ++i)
        if (!focus.hiddenLayers.contains(scene.plan.bundles[i].layer))
            addBundleLines(scene, i, focus, out);
    for (const auto* links : {&scene.plan.links, &scene.plan.missingLinks})
        for (const auto& link : *links)
            if (linkVisibility(scene.plan, link, focus) == LinkVisibility::Separate)
                addLine(scene, link, focus, out);
}

} // namespace halab::lab::picture
