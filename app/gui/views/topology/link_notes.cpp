#include "gui/views/topology/link_notes.h"

#include "common/node_state/state_texts.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/link_label_placer.h"
#include "gui/views/topology/topology_view.h"

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

QFont linkNoteFont(const TopologyView& topology, const LinkNote& note)
{
    return topology.cardStyle().font(0.92, note.kind == LinkNote::Kind::Name ? QFont::Normal : QFont::DemiBold);
}

/// Returns a plain name for the first link of `layer` that joins two running nodes of the same kind.
std::optional<LinkNote> nameOfPeerLink(const TopologyView& topology, lab::LinkLayer layer)
{
    const auto& plan = topology.plan();
    const auto found = std::ranges::find_if(plan.links, [&](const lab::LinkView& link) {
        const auto &from = *plan.cardOf(link.from), &to = *plan.cardOf(link.to);
        const bool isApex = plan.columnOf(from) != plan.columnOf(to) && from.members > 2;
        const bool isDrawn = layer != lab::LinkLayer::Gossip || (!link.areNotPeers && from.members > 1);
        return link.layer == layer && from.kind == to.kind && isDrawn && !isApex && !link.cut && !link.degraded &&
            !isProcessDown(from) && !isProcessDown(to);
    });
    if (found == plan.links.end() || !plan.frames.empty())
        return std::nullopt;
    return LinkNote{.kind = LinkNote::Kind::Name,
        .from = found->from,
        .to = found->to,
        .layer = layer,
        .texts = {
            layer == lab::LinkLayer::Gossip ? TopologyView::tr("gossip") : TopologyView::tr("scrapes", "a noun")}};
}

/// Returns the boxes to try for a note of `size` at the point `at` of its link. A name stands beside the link, clear of
/// passing messages. Any other note lies on it.
std::vector<QRectF> noteBoxesAt(const QPointF& at, const QSizeF& size, const LinkNote& note, bool isLevel, qreal em)
{
    QRectF box({}, size);
    box.moveCenter(at);
    if (note.kind != LinkNote::Kind::Name)
        return {box};
    const QPointF offset = isLevel ? QPointF(0, size.height() / 2 + 1.1 * em) : QPointF(size.width() / 2 + 1.3 * em, 0);
    return {box.translated(offset), box.translated(-offset)};
}

} // namespace

std::vector<PlacedLinkNote> placeLinkNotes(
    const TopologyView& topology, std::vector<QRectF> occupied, const lab::picture::Figures& figures)
{
    std::vector<PlacedLinkNote> out;
    if (!topology.plan().bundles.empty())
        return out;
    auto notes = topology.state().linkNotes;
    for (const auto layer : {lab::LinkLayer::Gossip, lab::LinkLayer::Scrape})
        if (const auto name = nameOfPeerLink(topology, layer))
            notes.push_back(*name);
    for (const auto& [name, placement] : topology.scene().layout.cards)
        occupied.push_back(toQRectF(placement.card));
    const QRectF bounds(0, 0, topology.scene().layout.size.width, topology.scene().layout.size.height);
    LinkLabelPlacer placer(bounds, std::move(occupied), figures);
    const qreal em = topology.cardStyle().em();
    for (const auto& note : notes) {
        const auto& route = topology.routeOf(topology.lineOf({.from = note.from, .to = note.to, .layer = note.layer}));
        const auto isOnSameLink = [&](const PlacedLinkNote& other) {
            return other.note.layer == note.layer &&
                std::minmax(other.note.from, other.note.to) == std::minmax(note.from, note.to);
        };
        const bool needsNoName = note.kind == LinkNote::Kind::Name && std::ranges::any_of(out, isOnSameLink);
        if (route.empty() || !topology.isLayerVisible(note.layer) || needsNoName)
            continue;
        const QFontMetricsF metrics(linkNoteFont(topology, note));
        const bool isLevel = std::abs(route.front().y - route.back().y) < em;
        const auto padding = note.kind == LinkNote::Kind::Name ? QSizeF(0, 0) : QSizeF(2.5 * em, 0.5 * em);
        for (const auto& text : note.texts) {
            const auto size = QSizeF(metrics.horizontalAdvance(text) + 2, metrics.height()) + padding;
            const auto box =
                placer.findBoxAlong(route, [&](const QPointF& at) { return noteBoxesAt(at, size, note, isLevel, em); });
            if (box.isNull())
                continue;
            placer.reserve({.textBox = box});
            out.push_back({.note = note, .text = text, .box = box});
            break;
        }
    }
    return out;
}

void paintLinkNote(QPainter& painter, const TopologyView& topology, const PlacedLinkNote& placed)
{
    using enum LinkNote::Kind;
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto& [note, text, box] = placed;
    painter.setFont(linkNoteFont(topology, note));
    if (note.kind == Name) {
        painter.setPen(
            theme.readable(note.layer == lab::LinkLayer::Gossip ? colors.gossip : colors.muted, colors.canvas));
        return painter.drawText(box, Qt::AlignCenter, text);
    }
    const auto& color = note.kind == FailedScrape ? colors.alert : colors.gossip;
    const qreal em = topology.cardStyle().em();
    painter.setPen(QPen(color, 1.4));
    painter.setBrush(theme.soft(color));
    painter.drawRoundedRect(box, box.height() / 2, box.height() / 2);
    const QPointF icon(box.left() + em, box.center().y());
    if (note.kind == FailedScrape)
        drawSymbol(painter, {icon - QPointF(em / 2, em / 2), QSizeF(em, em)}, Symbol::Cross, color);
    else
        drawGlyph(painter, icon, em * 1.1, note.kind == Silence ? Glyph::Silence : Glyph::LogEntry);
    painter.setPen(theme.readable(color, theme.soft(color)));
    painter.drawText(box.adjusted(1.8 * em, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, text);
}

} // namespace halab::app
