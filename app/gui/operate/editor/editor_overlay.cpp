#include "gui/operate/editor/editor_overlay.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/topology_view.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <map>

namespace halab::app {

namespace {

constexpr qreal overlayCornerRadius = 10;

QFont pillFont() { return Theme::font(0.92, QFont::DemiBold); }

QSizeF pillSize(const QString& text)
{
    const qreal em = Theme::letter();
    return QFontMetricsF(pillFont()).size(0, text) + QSizeF(1.2 * em, 0.4 * em);
}

void paintPill(QPainter& painter, const QRectF& box, const QString& text, const QColor& color)
{
    const auto& theme = Theme::instance();
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.readable(color, theme.colors().panel));
    painter.drawRoundedRect(box, overlayCornerRadius - 2, overlayCornerRadius - 2);
    painter.setFont(pillFont());
    painter.setPen(theme.colors().panel);
    painter.drawText(box, Qt::AlignCenter, text);
}

void paintOutline(QPainter& painter, const QRectF& box, const QPen& pen)
{
    painter.setPen(pen);
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(box, overlayCornerRadius, overlayCornerRadius);
}

QRectF movedInside(QRectF box, const QRectF& bounds)
{
    box.moveLeft(std::max(bounds.left(), std::min(box.left(), bounds.right() - box.width())));
    box.moveTop(std::max(bounds.top(), std::min(box.top(), bounds.bottom() - box.height())));
    return box;
}

} // namespace

EditorOverlay::EditorOverlay(TopologyView& view)
    : QWidget(&view)
    , m_view(view)
{
    setAttribute(Qt::WA_TransparentForMouseEvents);
    lower(); // below the zoom buttons
    setGeometry(view.rect());
    connect(&view, &TopologyView::laidOut, this, [this] { setGeometry(m_view.rect()); });
}

void EditorOverlay::setDrag(std::optional<DragPicture> drag)
{
    m_drag = std::move(drag);
    update();
}

void EditorOverlay::setDeadAddresses(std::vector<lab::DeadAddress> addresses)
{
    m_deadAddresses = std::move(addresses);
    update();
}

void EditorOverlay::setGroup(std::vector<std::string> nodes)
{
    m_group = std::move(nodes);
    update();
}

void EditorOverlay::setInhibitedNodes(std::set<std::string> nodes)
{
    m_inhibitedNodes = std::move(nodes);
    update();
}

void EditorOverlay::setMarks(std::vector<Mark> marks)
{
    m_marks = std::move(marks);
    update();
}

QRectF EditorOverlay::cardRect(const std::string& node) const { return m_view.cardRect(QString::fromStdString(node)); }

QPointF EditorOverlay::handleCenter(const std::string& node) const
{
    const auto* card = m_view.plan().cardOf(node);
    const auto box = m_view.anchorRect(QString::fromStdString(node));
    return {card && card->kind == lab::NodeKind::Receiver ? box.left() : box.right(), box.center().y()};
}

std::string EditorOverlay::handleAt(const QPointF& position) const
{
    const qreal radius = Theme::target(26) / 2.0;
    for (const auto& card : m_view.plan().nodes) {
        const qreal anchorWidth = m_view.anchorRect(QString::fromStdString(card.name)).width();
        // The middle of a small card must still select its node.
        if (card.isGuest || QLineF(handleCenter(card.name), position).length() > std::min(radius, anchorWidth / 3))
            continue;
        const auto* job = m_view.plan().jobOf(card.name);
        return job ? job->dots.front().node : card.name;
    }
    return {};
}

std::optional<QRectF> EditorOverlay::placeRect(const drill::WeakSpot::Place& place) const
{
    using enum drill::WeakSpot::Place::Kind;
    const auto& plan = m_view.plan();
    if (place.kind == Node)
        return plan.cardOf(place.name) ? std::optional(cardRect(place.name)) : std::nullopt;
    if (place.kind == Link) {
        for (const auto& link : plan.links)
            if (link.from == place.name && link.to == place.otherEnd && link.layer != lab::LinkLayer::Scrape)
                return QRectF(m_view.linkPath(link).pointAtPercent(0.5), QSizeF());
        return std::nullopt;
    }
    for (std::size_t i = 0; i < plan.frames.size(); ++i)
        if (plan.frames[i].name == place.name && plan.frames[i].isZone == (place.kind == Zone))
            return m_view.frameRect(i);
    return std::nullopt;
}

QRectF EditorOverlay::markRect(const Mark& mark) const
{
    const auto place = placeRect(mark.place);
    if (!place)
        return {};
    QRectF box({}, pillSize(mark.text));
    box.moveCenter(
        place->isEmpty() ? place->topLeft() : place->topRight() - QPointF(box.width() / 2 + 6, box.height() / 6));
    return box;
}

const EditorOverlay::Mark* EditorOverlay::markAt(const QPointF& position) const
{
    const auto found =
        std::ranges::find_if(m_marks, [&](const Mark& mark) { return markRect(mark).contains(position); });
    return found == m_marks.end() ? nullptr : &*found;
}

void EditorOverlay::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_view.snapshot() && m_view.plan().nodes.empty() && m_view.plan().frames.empty()) {
        painter.setFont(Theme::font(1.15));
        painter.setPen(Theme::instance().colors().muted);
        painter.drawText(rect().adjusted(24, 0, -24, 0), Qt::AlignCenter | Qt::TextWordWrap,
            tr("Add machines, servers, targets and receivers with the icons on the left.\nThen drag from the dot on a "
               "Prometheus to an Alertmanager."));
    }
    for (const std::string& node : m_group)
        if (m_view.plan().cardOf(node))
            paintOutline(painter, cardRect(node).adjusted(-3, -3, 3, 3), QPen(Theme::instance().colors().accent, 2));
    paintWay(painter);
    paintMarks(painter);
    paintDeadAddresses(painter);
    paintHandles(painter);
    if (m_drag)
        paintDrag(painter, *m_drag);
}

/// Dims the cards that the selected alert does not pass, and outlines its targets and receivers.
void EditorOverlay::paintWay(QPainter& painter) const
{
    const auto way = m_view.wayCards();
    if (!way)
        return;
    const auto& colors = Theme::instance().colors();
    QColor veil = colors.canvas;
    veil.setAlphaF(0.62F);
    for (const auto& card : m_view.plan().nodes) {
        const QRectF box = cardRect(card.name);
        if (!way->contains(card.name)) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(veil);
            painter.drawRoundedRect(box.adjusted(-1, -1, 1, 1), overlayCornerRadius, overlayCornerRadius);
        } else if (card.kind == lab::NodeKind::Target || card.kind == lab::NodeKind::Receiver) {
            paintOutline(
                painter, box, QPen(card.kind == lab::NodeKind::Target ? colors.alert : colors.notification, 2));
        }
    }
    for (const std::string& node : m_inhibitedNodes) {
        QRectF pill({}, pillSize(tr("inhibited")));
        pill.moveCenter(cardRect(node).bottomRight() - QPointF(pill.width() / 2 + 8, 0));
        if (m_view.plan().cardOf(node))
            paintPill(painter, pill, tr("inhibited"), colors.pending);
    }
}

/// Paints the handle of the hovered and the selected card, and those of the cards that have no link yet.
void EditorOverlay::paintHandles(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    for (const auto& card : m_view.plan().nodes) {
        const bool isActive = card.name == m_view.hoveredCard() || card.name == m_view.cardName(m_view.selectedNode());
        const auto isItsLink = [&](const lab::LinkView& link) {
            return link.from != link.to && (link.from == card.name || link.to == card.name);
        };
        if (card.isGuest || (!isActive && std::ranges::any_of(m_view.plan().links, isItsLink)))
            continue;
        const qreal radius = (isActive ? 0.5 : 0.38) * Theme::letter();
        painter.setPen(QPen(colors.accent, 2));
        painter.setBrush(isActive ? colors.accent : colors.panel);
        painter.drawEllipse(handleCenter(card.name), radius, radius);
    }
}

void EditorOverlay::paintDeadAddresses(QPainter& painter) const
{
    std::map<std::string, QStringList> addresses; // by node
    for (const auto& [node, address] : m_deadAddresses)
        if (m_view.plan().cardOf(node))
            addresses[node] << sanitizeLine(address);
    for (const auto& [node, list] : addresses) {
        const auto card = cardRect(node);
        const auto address = QFontMetricsF(pillFont()).elidedText(list.front(), Qt::ElideMiddle, card.width());
        const auto text =
            list.size() == 1 ? tr("%1 leads nowhere").arg(address) : tr("%1 addresses lead nowhere").arg(list.size());
        QRectF box({}, pillSize(text));
        box.moveCenter({card.center().x(), card.bottom() + box.height() / 4});
        paintPill(painter, movedInside(box, rect()), text, Theme::instance().colors().pending);
    }
}

void EditorOverlay::paintMarks(QPainter& painter) const
{
    const auto& color = Theme::instance().colors().alert;
    for (const Mark& mark : m_marks)
        if (const auto place = placeRect(mark.place); place && !place->isEmpty())
            paintOutline(painter, *place, QPen(color, 2));
    for (const Mark& mark : m_marks)
        if (const auto box = markRect(mark); !box.isNull())
            paintPill(painter, box, mark.text, color);
}

void EditorOverlay::paintDrag(QPainter& painter, const DragPicture& drag) const
{
    const auto& colors = Theme::instance().colors();
    const auto color = drag.target.isNull() ? colors.muted : colors.ok;
    for (const auto& node : drag.validEnds)
        paintOutline(painter, cardRect(node).adjusted(-3, -3, 3, 3), QPen(colors.ok, 2, Qt::DashLine));
    if (!drag.target.isNull())
        paintOutline(painter, drag.target.adjusted(-3, -3, 3, 3), QPen(color, 3));
    if (drag.drawsLine) {
        const QPointF start = handleCenter(drag.node), bend((drag.position.x() - start.x()) / 2, 0);
        QPainterPath line(start);
        line.cubicTo(start + bend, drag.position - bend, drag.position);
        painter.strokePath(line, QPen(color, 3, Qt::DashLine));
    }
    QRectF box({}, pillSize(drag.label));
    box.moveCenter(drag.position - QPointF(0, box.height() / 2 + Theme::letter())); // a finger must not cover it
    paintPill(painter, movedInside(box, rect()), drag.label, color);
}

} // namespace halab::app
