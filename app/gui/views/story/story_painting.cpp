// The painting code of StoryLanes. Observed elements are filled; concluded ones are hatched and have a dashed outline.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/views/story/story_lanes.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

using explain::HistoryEventKind;

constexpr qreal storyCornerRadius = 5;

/// Fills `box` with diagonal lines. They show, without a label, that the element was inferred rather than observed.
void drawHatching(QPainter& painter, const QRectF& box, const QColor& color)
{
    constexpr qreal step = 6;
    painter.save();
    painter.setClipRect(box, Qt::IntersectClip);
    painter.setPen(QPen(color, 0.8));
    for (int i = 0; i < int((box.width() + box.height()) / step) + 1; ++i) {
        const qreal x = box.left() - box.height() + i * step;
        painter.drawLine(QPointF(x, box.bottom()), QPointF(x + box.height(), box.top()));
    }
    painter.restore();
}

QPen dashedPen(const QColor& color, qreal width = 1.4)
{
    QPen pen(color, width);
    pen.setDashPattern({3, 2});
    return pen;
}

void drawRightArrowHead(QPainter& painter, const QPointF& tip, const QColor& color)
{
    constexpr qreal length = 7, half = 3.5;
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF{tip, tip + QPointF(-length, -half), tip + QPointF(-length, half)});
}

} // namespace

void StoryLanes::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(m_sizes.font);
    paintGrid(painter);
    for (const auto& bar : m_diagram.bars())
        if (isKindVisible(m_diagram.activities()[std::size_t(bar.activityIndex)].isObserved))
            paintBar(painter, bar);
    paintMessagePaths(painter);
    paintLateEntryArrow(painter);
    const auto& colors = Theme::instance().colors();
    for (const auto& fold : m_diagram.folds()) {
        const QRectF box(fold.box.left(), m_sizes.rulerHeight, fold.box.width(), height() - m_sizes.rulerHeight);
        painter.fillRect(box, colors.panel);
        painter.setPen(QPen(colors.muted, 1, Qt::DotLine));
        painter.drawLine(box.topLeft(), box.bottomLeft());
        painter.drawLine(box.topRight(), box.bottomRight());
        painter.save();
        painter.translate(fold.box.center());
        painter.rotate(-90);
        painter.setPen(colors.muted);
        painter.setFont(Theme::font(0.85));
        painter.drawText(
            QRectF(-box.height() / 2, -box.width() / 2, box.height(), box.width()), Qt::AlignCenter, fold.text);
        painter.restore();
    }
    painter.setFont(m_sizes.font);
    for (const auto& mark : m_diagram.marks())
        if (isKindVisible(m_story.timeline[std::size_t(mark.momentIndex)].isObserved))
            paintMark(painter, mark);
    paintLabels(painter);
    paintNames(painter);
    if (m_dragStartX) {
        auto shade = colors.accent;
        shade.setAlphaF(0.18F);
        painter.fillRect(QRectF(QPointF(*m_dragStartX, 0), QPointF(m_dragEndX, height())).normalized(), shade);
    }
    if (hasFocus()) {
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(colors.accent, 2));
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), storyCornerRadius, storyCornerRadius);
    }
}

void StoryLanes::paintGrid(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    for (const auto& tick : m_diagram.ruler()) {
        painter.setPen(QPen(colors.hairline, 1));
        const qreal x = tick.box.center().x();
        painter.drawLine(QPointF(x, m_sizes.rulerHeight - 4), QPointF(x, height()));
        painter.setPen(colors.muted);
        painter.setFont(Theme::font(0.9));
        painter.drawText(tick.box.adjusted(-10, 0, 10, 0), Qt::AlignCenter, tick.text);
    }
    painter.setFont(m_sizes.font);
    for (const auto& lane : m_diagram.lanes()) {
        painter.setPen(QPen(colors.hairline, 1.6));
        painter.drawLine(QPointF(m_sizes.left - m_sizes.markSize, lane.y), QPointF(width() - 8, lane.y));
    }
}

void StoryLanes::paintNames(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const qreal size = m_sizes.markSize * 1.4;
    painter.setFont(Theme::font(0.95, QFont::DemiBold));
    const QFontMetricsF metrics(painter.font());
    for (const auto& lane : m_diagram.lanes()) {
        painter.fillRect(QRectF(0, lane.y - size, m_sizes.left - m_sizes.markSize, 2 * size), colors.panel);
        const bool isUnknown = lane.name.empty();
        drawNodeShape(painter, QRectF(4, lane.y - size / 2, size, size),
            lane.isReceiver ? lab::NodeKind::Receiver : lab::NodeKind::Alertmanager,
            isUnknown ? lab::NodeState::Stopped : lab::NodeState::Running,
            lane.position >= 0 ? QString::number(lane.position) : QString());
        const auto name = !isUnknown ? sanitizeLine(lane.name)
            : lane.isReceiver        ? tr("a receiver")
                                     : tr("name unknown");
        const QRectF box(size + 12, lane.y - size, m_sizes.left - m_sizes.markSize - size - 16, 2 * size);
        painter.setPen(isUnknown ? colors.muted : colors.text);
        painter.drawText(box, Qt::AlignVCenter | Qt::AlignLeft, metrics.elidedText(name, Qt::ElideMiddle, box.width()));
    }
    painter.setFont(m_sizes.font);
}

void StoryLanes::paintBar(QPainter& painter, const StoryBar& bar) const
{
    const auto& theme = Theme::instance();
    const auto& activity = m_diagram.activities()[std::size_t(bar.activityIndex)];
    const auto color = theme.meaning(MemberActivity::colorName(activity.kind));
    const auto soft = theme.soft(color);
    painter.setPen(Qt::NoPen);
    painter.setBrush(activity.isObserved ? soft : theme.colors().panel);
    painter.drawRoundedRect(bar.box, storyCornerRadius, storyCornerRadius);
    if (!activity.isObserved)
        drawHatching(painter, bar.box, soft);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(activity.isObserved ? QPen(color, 1.4) : dashedPen(color));
    painter.drawRoundedRect(bar.box, storyCornerRadius, storyCornerRadius);
    if (bar.text.isEmpty())
        return;
    const QFontMetricsF metrics(m_sizes.font);
    QRectF textBackground(0, 0, metrics.horizontalAdvance(bar.text) + 8, bar.box.height() - 4);
    textBackground.moveCenter(bar.textBox.center());
    if (!activity.isObserved)
        painter.fillRect(textBackground, theme.colors().panel);
    painter.setPen(theme.readable(color, activity.isObserved ? soft : theme.colors().panel));
    painter.drawText(bar.textBox, Qt::AlignCenter, bar.text);
}

void StoryLanes::paintMessagePaths(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    for (const auto& path : m_diagram.messagePaths()) {
        if (path.isLogEntry) {
            painter.setPen(dashedPen(colors.gossip, 1.6));
            painter.drawLine(path.line);
            continue;
        }
        painter.setPen(QPen(colors.notification, 1.2));
        for (const qreal side : {-1.6, 1.6})
            painter.drawLine(path.line.translated(side, 0));
        drawGlyph(painter, path.line.p2(), m_sizes.markSize * 1.3,
            path.isResolved ? Glyph::NotificationResolved : Glyph::NotificationFiring);
    }
}

void StoryLanes::paintLateEntryArrow(QPainter& painter) const
{
    const auto& line = m_diagram.lateEntryArrow();
    if (line.isNull() || !m_showsConcluded)
        return;
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    painter.setPen(QPen(colors.alert, 1.6));
    painter.drawLine(line.p1(), line.p1() + QPointF(0, m_sizes.lanePitch * 0.2));
    painter.drawLine(line);
    drawRightArrowHead(painter, line.p2(), colors.alert);
    const QFontMetricsF metrics(m_sizes.font);
    QRectF pill(0, 0, metrics.horizontalAdvance(m_diagram.lateEntryText()) + 16, metrics.height() + 4);
    if (pill.width() > line.length() - 10)
        return;
    pill.moveCenter(line.center());
    const auto background = theme.soft(colors.alert);
    painter.setPen(Qt::NoPen);
    painter.setBrush(background);
    painter.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);
    painter.setPen(theme.readable(colors.alert, background));
    painter.drawText(pill, Qt::AlignCenter, m_diagram.lateEntryText());
}

void StoryLanes::paintMark(QPainter& painter, const PlacedStoryMark& mark) const
{
    const auto& colors = Theme::instance().colors();
    const auto& moment = m_story.timeline[std::size_t(mark.momentIndex)];
    const qreal r = m_sizes.markSize / 2;
    const QRectF box(mark.at.x() - r, mark.at.y() - r, 2 * r, 2 * r);
    const auto drawDisc = [&](const QColor& color, Symbol symbol) {
        painter.setPen(QPen(colors.panel, 1.5));
        painter.setBrush(color);
        painter.drawEllipse(mark.at, r, r);
        drawSymbol(painter, box.adjusted(r * 0.4, r * 0.4, -r * 0.4, -r * 0.4), symbol, colors.panel);
    };
    switch (moment.kind) {
    case HistoryEventKind::AlertReceived:
        drawGlyph(painter, mark.at, m_sizes.markSize, moment.isResolved ? Glyph::AlertResolved : Glyph::AlertFiring);
        break;
    case HistoryEventKind::Flushed:
        painter.setPen(QPen(colors.text, 2.4));
        painter.drawLine(
            mark.at - QPointF(0, m_sizes.barHeight * 0.75), mark.at + QPointF(0, m_sizes.barHeight * 0.75));
        break;
    case HistoryEventKind::NflogChecked:
        painter.setBrush(colors.panel);
        painter.setPen(moment.isObserved ? QPen(colors.text, 1.8) : dashedPen(colors.text, 1.8));
        painter.drawEllipse(mark.at, r * 1.1, r * 1.1);
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.text);
        painter.drawEllipse(mark.at, 2, 2);
        break;
    case HistoryEventKind::EntryReceived:
        drawGlyph(painter, mark.at, m_sizes.markSize * 1.1, Glyph::LogEntry);
        break;
    case HistoryEventKind::Sent:
    case HistoryEventKind::Unconfirmed:
        // no check mark without a response
        if (moment.isAwaitingResponse || moment.kind == HistoryEventKind::Unconfirmed) {
            painter.setBrush(colors.panel);
            painter.setPen(QPen(colors.notification, 1.8));
            painter.drawEllipse(mark.at, r * 0.8, r * 0.8);
            break;
        }
        drawDisc(colors.notification, Symbol::Check);
        break;
    case HistoryEventKind::Skipped:
        drawDisc(colors.ok, Symbol::Minus);
        break;
    case HistoryEventKind::AttemptFailed:
    case HistoryEventKind::GaveUp:
        drawDisc(colors.alert, Symbol::Cross);
        break;
    case HistoryEventKind::Started:
        drawDisc(colors.muted, Symbol::Play);
        break;
    case HistoryEventKind::Stopping:
    case HistoryEventKind::Killed:
        drawDisc(colors.muted, Symbol::Stop);
        break;
    case HistoryEventKind::Paused:
        drawDisc(colors.pending, Symbol::Pause);
        break;
    default:
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.muted);
        painter.drawEllipse(mark.at, 3, 3);
        break;
    }
    if (mark.momentIndex != m_selectedMoment)
        return;
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(colors.accent, 2.2));
    painter.drawRoundedRect(box.adjusted(-5, -5, 5, 5), 7, 7);
}

void StoryLanes::paintLabels(QPainter& painter) const
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    for (const auto& label : m_diagram.labels()) {
        if (!isKindVisible(label.isObserved))
            continue;
        painter.fillRect(label.box.adjusted(-2, 1, 2, -1), colors.panel);
        painter.setPen(
            label.colorName.isEmpty() ? colors.text : theme.readable(theme.meaning(label.colorName), colors.panel));
        painter.drawText(label.box.adjusted(-4, 0, 4, 0), Qt::AlignCenter, label.text);
    }
}

} // namespace halab::app
