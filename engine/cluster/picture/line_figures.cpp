// Decides which links of the topology diagram are drawn, and creates their figures.

#include "cluster/picture/figures.h"
#include "cluster/picture/ways.h"

#include <algorithm>
#include <cmath>

namespace halab::lab::picture {

namespace {

constexpr double faint = 0.16, strong = 0.9;

bool isAlive(const NodeView& node) { return node.state != NodeState::Stopped && node.state != NodeState::Killed; }

bool touches(const LinkView& link, const std::string& card) { return link.from == card || link.to == card; }

bool isSelected(const LinkView& link, const Focus& focus)
{
    return focus.link && focus.link->layer == link.layer && touches(link, focus.link->from) &&
        touches(link, focus.link->to);
}

/// Returns the hovered or else the selected card, whose links are emphasized. Empty if there is none.
const std::string& lookedAt(const Focus& focus) { return focus.pointed.empty() ? focus.selected : focus.pointed; }

void breakLine(Figure& line, bool isCut)
{
    line.ink = isCut ? Tone::Alert : Tone::Muted;
    line.width = 1.4;
    line.stroke = isCut ? Figure::Stroke::Dotted : line.stroke;
}

void addWithTip(Figure line, bool points, Figures& out)
{
    constexpr double length = 7, half = 3.2;
    const Point tip = line.way.back();
    const auto isFar = [&](const Point& point) { return std::hypot(tip.x - point.x, tip.y - point.y) >= length / 2; };
    if (const auto back = std::find_if(line.way.rbegin(), line.way.rend(), isFar); points && back != line.way.rend()) {
        const double far = std::hypot(tip.x - back->x, tip.y - back->y);
        const double x = (tip.x - back->x) / far, y = (tip.y - back->y) / far;
        const Way corners{tip, {tip.x - x * length - y * half, tip.y - y * length + x * half},
            {tip.x - x * length + y * half, tip.y - y * length - x * half}};
        out.push_back({.kind = Figure::Kind::Line,
            .box = boundsOf(corners),
            .fill = line.ink,
            .opacity = line.opacity,
            .way = corners});
    }
    out.push_back(std::move(line));
}

void addBus(const Scene& scene, std::size_t place, const Focus& focus, Figures& out)
{
    const auto& plan = scene.plan;
    const auto& bundle = plan.bundles[place];
    const auto& bus = scene.layout.buses[place];
    std::set<std::string> busy, joined; // cards with an active link, and with an uncut link
    for (const auto& link : plan.links) {
        if (plan.bundleOf(link) != &bundle || link.cut)
            continue;
        joined.insert({link.from, link.to});
        if (isBusy(plan, link) && isAlive(*plan.cardOf(link.from)))
            busy.insert({link.from, link.to});
    }
    const bool isBehind = bundle.from.contains(lookedAt(focus)) || bundle.to.contains(lookedAt(focus));
    const auto opacity = [&](bool isActive) {
        const double usual = isActive ? strong : focus.quiet + faint;
        return isBehind ? faint : usual;
    };
    for (const auto& way : bus.trunk) {
        auto line = lineFigure(bundle.layer, way, false);
        line.width = bundle.layer == LinkLayer::Gossip ? 2.2 : line.width * 2;
        line.opacity = opacity(!busy.empty());
        out.push_back(std::move(line));
    }
    for (const auto* stubs : {&bus.sources, &bus.ends}) {
        for (const auto& [card, way] : *stubs) {
            const bool isCut = !joined.contains(card) || plan.islandOf(card),
                       works = !isCut && isAlive(*plan.cardOf(card));
            auto line = lineFigure(bundle.layer, {way.back(), way.front()}, false);
            if (!works)
                breakLine(line, isCut);
            line.opacity = opacity(isCut || (works && busy.contains(card))) * (works || isCut ? 1 : 0.6);
            addWithTip(std::move(line), works && stubs == &bus.ends, out);
        }
    }
}

} // namespace

Figure lineFigure(LinkLayer layer, Way way, bool isBusy)
{
    const auto box = boundsOf(way);
    Figure line{.kind = Figure::Kind::Line, .box = box, .ink = Tone::Scrape, .way = std::move(way)};
    switch (layer) {
    case LinkLayer::Alert:
        line.ink = Tone::Alert;
        line.width = isBusy ? 2.0 : 1.5;
        break;
    case LinkLayer::Gossip:
        line.ink = Tone::Gossip;
        line.width = 1.8;
        line.stroke = Figure::Stroke::Dashed;
        break;
    case LinkLayer::Notification:
        line.ink = Tone::Notification;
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

Shown howShown(const Plan& plan, const LinkView& link, const Focus& focus)
{
    const auto *source = plan.cardOf(link.from), *target = plan.cardOf(link.to);
    if (!source || !target || focus.hidden.contains(link.layer))
        return Shown::Not;
    const bool isLarge = !plan.bundles.empty();
    const bool isToldByFrame = isLarge && link.cut && plan.islandOf(link.from) != plan.islandOf(link.to);
    const bool isNews = ((link.cut || link.degraded) && !isToldByFrame) || isSelected(link, focus);
    if (plan.bundleOf(link))
        return isNews || touches(link, lookedAt(focus)) ? Shown::Alone : Shown::InBundle;
    if (link.layer != LinkLayer::Scrape || target->kind == NodeKind::Target || focus.counting.contains(link.to))
        return Shown::Alone;
    if (link.cut && plan.bundleOf({.from = link.from, .to = link.to, .layer = LinkLayer::Alert}))
        return Shown::Not; // their alert link already shows the cut
    // In a large diagram, scrapes between servers would hide the node's other links.
    return isNews || (!isLarge && (touches(link, lookedAt(focus)) || !isAlive(*target))) ? Shown::Alone : Shown::Not;
}

Way wayOf(const Scene& scene, const LinkView& link, const Focus& focus)
{
    if (howShown(scene.plan, link, focus) != Shown::InBundle)
        return ownWay(scene.layout, link);
    return wayAlong(scene.layout.buses[std::size_t(scene.plan.bundleOf(link) - scene.plan.bundles.data())], link);
}

bool isBusy(const Plan& plan, const LinkView& link)
{
    const bool fires = link.layer == LinkLayer::Alert && plan.cardOf(link.from)->alertsFiring > 0;
    return fires || link.layer == LinkLayer::Gossip || (link.layer != LinkLayer::Scrape && link.perSecond > 0);
}

void addLine(const Scene& scene, const LinkView& link, const Focus& focus, Figures& out)
{
    const auto& plan = scene.plan;
    auto way = ownWay(scene.layout, link);
    if (way.empty())
        return;
    const auto &source = *plan.cardOf(link.from), &target = *plan.cardOf(link.to);
    const bool isGossip = link.layer == LinkLayer::Gossip, isLarge = !plan.bundles.empty();
    // Old recordings and observed clusters provide only member counts.
    const bool areAlone = isGossip && source.members < 2 && target.members < 2;
    if (!link.cut && (link.areStrangers || areAlone))
        return;
    if (isGossip && link.to < link.from) // aligns the dashes of both directions
        std::ranges::reverse(way);
    const bool works = isAlive(source) && isAlive(target) && !link.cut, isActive = isBusy(plan, link);
    auto line = lineFigure(link.layer, std::move(way), isActive);
    if (!works)
        breakLine(line, link.cut);
    else if (link.degraded && isLarge)
        line.ink = Tone::Pending;
    const bool standsOut = isLarge && (link.cut || link.degraded || (works && touches(link, lookedAt(focus))));
    line.opacity = (works && isActive) || standsOut ? strong : focus.quiet;
    if (!focus.pointed.empty() && !touches(link, focus.pointed))
        line.opacity = faint;
    if (isSelected(link, focus)) {
        out.push_back(
            {.kind = line.kind, .box = line.box, .ink = Tone::Accent, .opacity = 0.25, .width = 8, .way = line.way});
        line.opacity = 1;
    }
    addWithTip(std::move(line), works && !isGossip, out);
}

void addLines(const Scene& scene, const Focus& focus, Figures& out)
{
    for (std::size_t i = 0; i < scene.plan.bundles.size(); ++i)
        if (!focus.hidden.contains(scene.plan.bundles[i].layer))
            addBus(scene, i, focus, out);
    for (const auto* links : {&scene.plan.links, &scene.plan.missing})
        for (const auto& link : *links)
            if (howShown(scene.plan, link, focus) == Shown::Alone)
                addLine(scene, link, focus, out);
}

} // namespace halab::lab::picture
