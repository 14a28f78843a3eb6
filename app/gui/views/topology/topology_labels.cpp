// The part of TopologyView that places and paints the fault labels beside links.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/state_texts.h"
#include "gui/views/topology/topology_view.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr qreal besideMark = 4;
constexpr qreal besideCard = 5; ///< Leaves space for the outline of a selected node.
/// With more faults than this, labels would hide the diagram, so only the hovered node's are shown.
constexpr std::size_t faultsMax = 10;

QFont faultFont(int line) { return line == 0 ? Theme::font(0.85, QFont::DemiBold) : Theme::font(0.85); }

/// Returns the alignment that keeps the text next to its marker.
Qt::AlignmentFlag towards(const LabelRoom::Place& place)
{
    return place.words.right() <= place.mark.left() ? Qt::AlignRight
        : place.words.left() >= place.mark.right()  ? Qt::AlignLeft
                                                    : Qt::AlignHCenter;
}

bool isPair(const lab::LinkView& a, const lab::LinkView& b)
{
    return (a.from == b.from && a.to == b.to) || (a.from == b.to && a.to == b.from);
}

} // namespace

/// Returns sample points along all visible lines.
std::vector<QPointF> TopologyView::linePoints() const
{
    constexpr int pieces = 24;
    std::vector<QPointF> points;
    for (const auto& figure : *m_figures)
        for (int i = 0; i <= pieces && !figure.way.empty() && figure.fill == lab::picture::Tone::None; ++i)
            points.push_back(pointOf(lab::picture::pointOn(figure.way, qreal(i) / pieces)));
    return points;
}

/// A fault affects all traffic between two nodes, so each pair gets one label. A cut takes precedence over other
/// faults.
void TopologyView::placeLabels()
{
    m_labels.clear();
    const auto looked = focus();
    std::vector<lab::LinkView> faults;
    for (const bool isCut : {true, false})
        for (const auto* links : {&plan().links, &std::as_const(m_missing), &plan().missing})
            for (const auto& link : *links) {
                if (!(isCut ? link.cut : link.degraded))
                    continue;
                const auto line = lineOf(link);
                const auto isSame = [&](const lab::LinkView& other) { return isPair(other, line); };
                if (howShown(plan(), line, looked) == lab::picture::Shown::Alone &&
                    std::ranges::none_of(faults, isSame))
                    faults.push_back(line);
            }
    if (faults.empty())
        return;
    const auto& layout = m_scene.layout;
    std::vector<QRectF> taken;
    taken.reserve(layout.places.size() + layout.frames.size());
    for (const auto& [name, place] : layout.places)
        taken.push_back(rectOf(place.card.grown(besideCard)));
    for (const auto& frame : layout.frames)
        taken.push_back(rectOf(frame.title));
    const auto lines = linePoints();
    LabelRoom free({0, 0, layout.size.width, layout.size.height}, std::move(taken), lines);
    for (const auto& link : faults) {
        const bool isPointedAt = m_hovered == link.from || m_hovered == link.to;
        placeFault(link, free, faults.size() <= faultsMax || isPointedAt);
    }
}

/// If space is short, drops the second line and then all text. The marker and the link's tooltip remain.
void TopologyView::placeFault(const lab::LinkView& link, LabelRoom& room, bool hasWords)
{
    const auto path = pathOf(way(link));
    if (path.isEmpty())
        return;
    const auto told = hasWords ? shownLine(link.fault) : QString();
    QStringList lines{told.section(QStringLiteral(", "), 0, 0), told.section(QStringLiteral(", "), 1)};
    lines.removeAll(QString());
    const auto lost = std::ranges::find_if(
        m_state.lost, [&](const LostGossip& one) { return isPair(link, {.from = one.from, .to = one.to}); });
    const bool hasLoss = hasWords && lost != m_state.lost.end();
    if (hasLoss)
        lines = QStringList{lines.value(0), StateText::lost(*lost)};
    const QFontMetricsF metrics(faultFont(0));
    constexpr qreal markLines = 1.6;
    const qreal side = metrics.height() * markLines;
    auto offTrunks = room; // a marker on a trunk would appear to apply to all its links
    for (const auto& bus : m_scene.layout.buses)
        for (const auto& trunk : bus.trunk)
            offTrunks.take({.mark = rectOf(boundsOf(trunk).grown(2))});
    const auto& best = offTrunks.isFree(offTrunks.find(path, side, {}, besideMark).mark) ? offTrunks : room;
    LabelRoom::Place place;
    while (true) {
        qreal wide = 0;
        for (const auto& line : std::as_const(lines))
            wide = std::max(wide, metrics.horizontalAdvance(line) + 2);
        place = best.find(path, side, {wide, metrics.height() * qreal(lines.size())}, besideMark);
        if (lines.isEmpty() || !place.words.isNull())
            break;
        lines.removeLast();
    }
    if (!plan().bundles.empty() && !room.isFree(place.mark)) // the line itself shows the fault
        return;
    for (auto& earlier : m_labels) // markers take precedence over text
        if (earlier.place.words.intersects(place.mark))
            earlier = {.link = earlier.link, .place = {.mark = earlier.place.mark}, .lines = {}};
    room.take(place);
    m_labels.push_back({.link = link, .place = place, .lines = lines, .hasLoss = hasLoss});
}

/// Paints a torn link or warning icon, with text that says who caused the fault and when.
void TopologyView::paintFault(QPainter& painter, const LinkLabel& label) const
{
    const auto& theme = Theme::instance();
    const auto color = label.link.cut ? theme.colors().alert : theme.colors().pending;
    const auto& [ring, words] = label.place;
    painter.setPen(Qt::NoPen);
    // the text may cross lines, so give it a background
    if (!words.isNull() && (!plan().bundles.empty() || !plan().frames.empty())) {
        painter.setBrush(theme.colors().canvas);
        painter.drawRoundedRect(words.adjusted(-2, 0, 2, 0), 4, 4);
    }
    painter.setBrush(theme.soft(color));
    painter.drawEllipse(ring);
    const qreal inset = ring.width() * 0.2;
    drawSymbol(painter, ring.adjusted(inset, inset, -inset, -inset),
        label.link.cut ? Symbol::TornLink : Symbol::Warning, color);
    const qreal high = label.lines.isEmpty() ? 0 : words.height() / qreal(label.lines.size());
    for (int line = 0; line < label.lines.size(); ++line) {
        const auto& second = label.hasLoss ? theme.colors().gossip : theme.colors().muted;
        painter.setFont(faultFont(label.hasLoss ? 0 : line));
        painter.setPen(theme.readable(line == 0 ? color : second, theme.colors().canvas));
        painter.drawText(QRectF(words.left(), words.top() + line * high, words.width(), high),
            int(towards(label.place) | Qt::AlignVCenter), label.lines[line]);
    }
}

} // namespace halab::app
