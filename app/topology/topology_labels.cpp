// What is written beside the links: where there is room for it.

#include "theme/shapes.h"
#include "theme/theme.h"
#include "topology/state_texts.h"
#include "topology/topology_view.h"
#include "widgets/shown_text.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr qreal besideMark = 4;
constexpr qreal besideCard = 5; ///< what a chosen node has around it
/// With more of them words at each would hide the picture: only those of the node under the pointer are there.
constexpr std::size_t faultsMax = 10;

QFont faultFont(int line) { return line == 0 ? Theme::font(0.85, QFont::DemiBold) : Theme::font(0.85); }

/// Words begin or end at their mark.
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

/// On all lines that are shown.
std::vector<QPointF> TopologyView::linePoints() const
{
    constexpr int pieces = 24;
    std::vector<QPointF> points;
    for (const auto& link : m_snapshot->links) {
        const auto path = isShown(link) ? wayOf(link) : QPainterPath();
        for (int i = 0; i <= pieces && !path.isEmpty(); ++i)
            points.push_back(path.pointAtPercent(qreal(i) / pieces));
    }
    return points;
}

bool TopologyView::isLookedAt(const lab::LinkView& link) const
{
    const auto hovered = m_hovered.toStdString();
    return hovered == link.from || hovered == link.to;
}

/// A cut holds for all that goes between two nodes: it is told once.
bool TopologyView::isFaultTold(const lab::LinkView& link) const
{
    const auto& links = m_snapshot->links;
    const auto first = [&](bool lab::LinkView::*fault) {
        return std::ranges::find_if(links, [&](const lab::LinkView& other) {
            return other.*fault && isPair(other, link) && isLayerVisible(other.layer);
        });
    };
    const auto cut = first(&lab::LinkView::cut);
    const auto told = cut != links.end() ? cut : first(&lab::LinkView::degraded);
    return told == links.end() ? link.cut : &*told == &link; // one that is missing is in no snapshot
}

void TopologyView::placeLabels()
{
    m_labels.clear();
    if (!m_snapshot)
        return;
    std::vector<const lab::LinkView*> faults;
    for (const auto* links : {&std::as_const(m_snapshot->links), &std::as_const(m_missing)})
        for (const auto& link : *links) {
            const bool isShown = links == &m_missing || isLayerVisible(link.layer);
            const auto isSame = [&](const lab::LinkView* other) { return isPair(*other, link); };
            if (isShown && isFaultTold(link) && std::ranges::none_of(faults, isSame))
                faults.push_back(&link);
        }
    if (faults.empty())
        return;
    std::vector<QRectF> cards;
    cards.reserve(std::size_t(m_cards.size()));
    for (const auto& card : std::as_const(m_cards))
        cards.push_back(card.adjusted(-besideCard, -besideCard, besideCard, besideCard));
    const auto lines = linePoints();
    LabelRoom free(QRectF(QPointF(), room()).adjusted(0, m_topRoom / m_scale, 0, 0), std::move(cards), lines);
    for (const auto* link : faults)
        placeFault(*link, free, faults.size() <= faultsMax || isLookedAt(*link));
}

/// With less room only what has happened is written, then nothing: the mark is there, and the link's tooltip.
void TopologyView::placeFault(const lab::LinkView& link, LabelRoom& room, bool hasWords)
{
    const auto path = wayOf(link);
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
    LabelRoom::Place place;
    while (true) {
        qreal wide = 0;
        for (const auto& line : std::as_const(lines))
            wide = std::max(wide, metrics.horizontalAdvance(line) + 2);
        place = room.find(path, side, {wide, metrics.height() * qreal(lines.size())}, besideMark);
        if (lines.isEmpty() || !place.words.isNull())
            break;
        lines.removeLast();
    }
    room.take(place);
    m_labels.push_back({.link = link, .place = place, .lines = lines, .hasLoss = hasLoss});
}

/// A torn link, or a warning, with who did it and when.
void TopologyView::paintFault(QPainter& painter, const LinkLabel& label) const
{
    const auto& theme = Theme::instance();
    const auto color = label.link.cut ? theme.colors().alert : theme.colors().pending;
    const auto& [ring, words] = label.place;
    painter.setPen(Qt::NoPen);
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
