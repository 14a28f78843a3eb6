#include "gui/views/topology/link_labels.h"

#include "common/node_state/state_texts.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/node_painter.h"
#include "gui/views/topology/topology_view.h"

#include <QPainter>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr qreal markerTextGap = 4;
/// The margin that link labels keep around a node's card. It leaves space for the outline of a selected node.
constexpr qreal cardClearance = 5;
/// The topology view labels every fault with text as long as there are at most this many faults. More labels would hide
/// the diagram, so above this limit only the faults of the hovered node get text.
constexpr std::size_t labelledFaultsMax = 10;

bool isForAudience(const TopologyView& topology) { return topology.cardStyle().kind == NodeCardStyle::Kind::Large; }

QFont faultFont(const TopologyView& topology, int line)
{
    return Theme::font(isForAudience(topology) ? 1 : 0.85, line == 0 ? QFont::DemiBold : QFont::Normal);
}

/// Returns the alignment that keeps the text next to its marker.
Qt::AlignmentFlag alignmentTowardsMarker(const LinkLabelPlacer::Placement& placement)
{
    return placement.textBox.right() <= placement.marker.left() ? Qt::AlignRight
        : placement.textBox.left() >= placement.marker.right()  ? Qt::AlignLeft
                                                                : Qt::AlignHCenter;
}

bool connectsSameNodes(const lab::LinkView& a, const lab::LinkView& b)
{
    return (a.from == b.from && a.to == b.to) || (a.from == b.to && a.to == b.from);
}

} // namespace

static std::vector<QRectF> chipBoxes(const TopologyView& topology)
{
    const NodePainter painter(topology);
    std::vector<QRectF> out;
    for (const auto& node : topology.plan().nodes)
        if (const auto box = painter.chipBox(node); !box.isNull())
            out.push_back(box);
    return out;
}

/// Places the labels of faulty links. A fault affects all traffic between two nodes, so each pair gets one label. A cut
/// takes precedence over other faults.
void LinkLabels::placeFaultLabels(const lab::picture::Figures& figures, const std::vector<lab::LinkView>& missingLinks)
{
    m_linkLabels.clear();
    const auto currentFocus = m_topology.focus();
    std::vector<lab::LinkView> faults;
    for (const bool isCut : {true, false})
        for (const auto* links : {&m_topology.plan().links, &missingLinks, &m_topology.plan().missingLinks})
            for (const auto& link : *links) {
                if (!(isCut ? link.cut : link.degraded || !link.deadEnd.empty()))
                    continue;
                const auto line = m_topology.lineOf(link);
                const auto isSame = [&](const lab::LinkView& other) { return connectsSameNodes(other, line); };
                if (linkVisibility(m_topology.plan(), line, currentFocus) == lab::picture::LinkVisibility::Separate &&
                    std::ranges::none_of(faults, isSame))
                    faults.push_back(line);
            }
    if (faults.empty())
        return;
    const auto& layout = m_topology.scene().layout;
    auto occupied = chipBoxes(m_topology);
    for (const auto& [name, placement] : layout.cards)
        occupied.push_back(toQRectF(placement.card.expanded(cardClearance)));
    for (const auto& frame : layout.frames)
        occupied.push_back(toQRectF(frame.title));
    LinkLabelPlacer placer({0, 0, layout.size.width, layout.size.height}, std::move(occupied), figures);
    for (const auto& link : faults) {
        const bool isHovered = m_topology.hoveredCard() == link.from || m_topology.hoveredCard() == link.to;
        placeFaultLabel(link, placer, faults.size() <= labelledFaultsMax || isHovered);
    }
}

/// Places the marker and text of a faulty link. If space is short, drops the second line and then all text. The marker
/// shrinks, and is then dropped, if it would touch another link. Bundled links always touch others, so their marker is
/// dropped only if it has no free position. The link's tooltip always remains.
void LinkLabels::placeFaultLabel(const lab::LinkView& link, LinkLabelPlacer& placer, bool showsText)
{
    const auto& path = m_topology.routeOf(link);
    if (path.empty())
        return;
    const auto faultText = showsText ? sanitizeLine(link.fault.empty() ? link.deadEnd : link.fault) : QString();
    QStringList lines{faultText.section(QStringLiteral(", "), 0, 0), faultText.section(QStringLiteral(", "), 1)};
    lines.removeAll(QString());
    if (isForAudience(m_topology) && !lines.isEmpty()) // who did it, and when, is in the caption
        lines =
            QStringList{link.cut && link.blockedTraffic.empty() ? TopologyView::tr("cut", "a link") : lines.first()};
    const auto lost = std::ranges::find_if(m_topology.state().lostGossip,
        [&](const LostGossip& gossip) { return connectsSameNodes(link, {.from = gossip.from, .to = gossip.to}); });
    const bool hasLoss = showsText && lost != m_topology.state().lostGossip.end();
    if (hasLoss)
        lines = QStringList{lines.value(0), StateText::lostGossip(*lost)};
    const QFontMetricsF metrics(faultFont(m_topology, 0));
    constexpr qreal markLines = 1.6;
    const qreal fullSide = metrics.height() * markLines;
    const qreal side =
        placer.findPlacement(path, fullSide, {}, markerTextGap).isAmbiguous ? metrics.height() : fullSide;
    auto placerAvoidingTrunks = placer; // a marker on a trunk would appear to apply to all its links
    for (const auto& bus : m_topology.scene().layout.bundles)
        for (const auto& trunk : bus.trunk)
            placerAvoidingTrunks.reserve({.marker = toQRectF(boundsOf(trunk).expanded(2))});
    const auto& best =
        placerAvoidingTrunks.isFree(placerAvoidingTrunks.findPlacement(path, side, {}, markerTextGap).marker)
        ? placerAvoidingTrunks
        : placer;
    LinkLabelPlacer::Placement placement;
    while (true) {
        qreal textWidth = 0;
        for (const auto& line : std::as_const(lines))
            textWidth = std::max(textWidth, metrics.horizontalAdvance(line) + 2);
        placement = best.findPlacement(path, side, {textWidth, metrics.height() * qreal(lines.size())}, markerTextGap);
        if (lines.isEmpty() || !placement.textBox.isNull())
            break;
        lines.removeLast();
    }
    const bool hasRoom = m_topology.plan().bundles.empty() ? !placement.isAmbiguous : placer.isFree(placement.marker);
    if (!hasRoom) // the line itself shows the fault
        return;
    for (auto& earlier : m_linkLabels) // markers take precedence over text
        if (earlier.placement.textBox.intersects(placement.marker))
            earlier = {.link = earlier.link, .placement = {.marker = earlier.placement.marker}, .lines = {}};
    placer.reserve(placement);
    m_linkLabels.push_back({.link = link, .placement = placement, .lines = lines, .hasLoss = hasLoss});
}

/// Paints a torn link or warning icon, with text that says who caused the fault and when.
void LinkLabels::paintFaultLabel(QPainter& painter, const LinkLabel& label) const
{
    const auto& theme = Theme::instance();
    const auto color = label.link.cut ? theme.colors().alert : theme.colors().pending;
    const QRectF& ring = label.placement.marker;
    const QRectF& textBox = label.placement.textBox;
    painter.setPen(Qt::NoPen);
    if (!textBox.isNull()) { // the text may cross its own line or a frame, so give it a background
        painter.setBrush(theme.colors().canvas);
        painter.drawRoundedRect(textBox.adjusted(-2, 0, 2, 0), 4, 4);
    }
    painter.setBrush(theme.soft(color));
    painter.drawEllipse(ring);
    const qreal inset = ring.width() * 0.2;
    drawSymbol(painter, ring.adjusted(inset, inset, -inset, -inset),
        label.link.cut ? Symbol::TornLink : Symbol::Warning, color);
    const qreal lineHeight = label.lines.isEmpty() ? 0 : textBox.height() / qreal(label.lines.size());
    for (int line = 0; line < label.lines.size(); ++line) {
        const auto& secondLineColor = label.hasLoss ? theme.colors().gossip : theme.colors().muted;
        painter.setFont(faultFont(m_topology, label.hasLoss ? 0 : line));
        painter.setPen(theme.readable(line == 0 ? color : secondLineColor, theme.colors().canvas));
        painter.drawText(QRectF(textBox.left(), textBox.top() + line * lineHeight, textBox.width(), lineHeight),
            int(alignmentTowardsMarker(label.placement) | Qt::AlignVCenter), label.lines[line]);
    }
}

void LinkLabels::place(const lab::picture::Figures& figures, const std::vector<lab::LinkView>& missingLinks)
{
    placeFaultLabels(figures, missingLinks);
    auto occupied = chipBoxes(m_topology);
    for (const auto& label : m_linkLabels)
        occupied.insert(occupied.end(), {label.placement.marker, label.placement.textBox});
    m_notes = placeLinkNotes(m_topology, std::move(occupied), figures);
}

void LinkLabels::paint(QPainter& painter) const
{
    for (const auto& note : m_notes)
        paintLinkNote(painter, m_topology, note);
    for (const auto& label : m_linkLabels)
        paintFaultLabel(painter, label);
}

} // namespace halab::app
