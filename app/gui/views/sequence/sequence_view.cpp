#include "gui/views/sequence/sequence_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/session/playhead.h"
#include "gui/views/events/event_filter.h"
#include "gui/views/events/event_model.h"
#include "gui/views/sequence/sequence_accessible.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>
#include <ranges>
#include <utility>

namespace halab::app {

namespace {

/// The time span that the diagram shows at first. At this scale, a two-second wait has space for its label.
constexpr auto initialVisibleDuration = std::chrono::seconds{20};
constexpr auto visibleDurationMin = std::chrono::milliseconds{2};
/// Minimum interval between updates of the diagram during a live run. Ten updates per second are enough, because
/// messages are animated in the topology view instead.
constexpr int followIntervalMinMs = 100;
/// The diagram's update interval during a live run: milliseconds per item, milliseconds per lane, and the upper limit.
/// Updating a larger diagram less often keeps the CPU load roughly constant.
constexpr int followMsPerItem = 2, followMsPerLane = 10, followIntervalMaxMs = 1000;
/// Below this width, in average characters, lanes show node icons without names.
constexpr int narrowViewCharacters = 70;
/// Position of the playhead, as a fraction of the width, after the view scrolls to follow it.
constexpr double playheadPositionRatio = 0.7;

Duration scaleDuration(Duration duration, double factor)
{
    return Duration(Duration::rep(double(duration.count()) * factor));
}

} // namespace

SequenceView::SequenceView(EventModel& events, EventFilter& filter, Playhead& playhead, QWidget* parent)
    : QAbstractScrollArea(parent)
    , m_events(events)
    , m_playhead(playhead)
    , m_sequence([&filter](const Event& event) { return filter.accepts(event); })
{
    installSequenceAccessible();
    setObjectName(QStringLiteral("sequence"));
    setAccessibleName(tr("What happened and when, with one lane for each node"));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setMouseTracking(true);
    m_followTimer.setSingleShot(true);
    connect(&m_followTimer, &QTimer::timeout, this, &SequenceView::followPlayhead);
    connect(&events, &QAbstractItemModel::rowsInserted, this,
        [this](const QModelIndex&, int first, int last) { addEventRows(first, last); });
    connect(&events, &QAbstractItemModel::modelReset, this, &SequenceView::rebuild);
    connect(&playhead, &Playhead::rangeChanged, this, &SequenceView::scheduleFollow);
    connect(&playhead, &Playhead::moved, this, [this] {
        m_followsLabTime = m_followsLabTime || m_playhead.isLive();
        followPlayhead();
    });
    connect(verticalScrollBar(), &QScrollBar::valueChanged, viewport(), qOverload<>(&QWidget::update));
    connect(&Theme::instance(), &Theme::changed, this, &SequenceView::updateLayout);
}

void SequenceView::clear()
{
    m_snapshot.reset();
    m_sequence.clear();
    m_scale = {};
    m_followsLabTime = true;
    m_hoveredEvent = 0;
    m_selectedNode.clear();
    updateLayout();
    Q_EMIT scaleChanged();
}

void SequenceView::addEventRows(int first, int last)
{
    const auto firstItem = [this] { return m_sequence.items().empty() ? nullptr : &m_sequence.items().front(); };
    const auto* previousFirst = firstItem();
    for (int row = first; row <= last; ++row)
        m_sequence.add(*m_events.eventAt(row));
    if (previousFirst && previousFirst != firstItem())
        updateLayout(); // the layout may point to items that were just dropped
    scheduleFollow();
}

void SequenceView::rebuild()
{
    m_sequence.clear();
    if (m_events.rowCount() > 0)
        addEventRows(0, m_events.rowCount() - 1);
    followPlayhead();
}

void SequenceView::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    const bool isFirst = !std::exchange(m_snapshot, snapshot);
    if (isFirst && isVisible())
        return followPlayhead(); // otherwise the view would briefly claim that nothing has happened
    scheduleFollow();
}

void SequenceView::setSelectedNode(const QString& node)
{
    m_selectedNode = node;
    viewport()->update();
}

void SequenceView::scheduleFollow()
{
    const int delayMs = int(m_placedItems.size()) * followMsPerItem + int(m_lanes.size()) * followMsPerLane;
    if (isVisible() && !m_followTimer.isActive())
        m_followTimer.start(std::clamp(delayMs, followIntervalMinMs, followIntervalMaxMs));
}

void SequenceView::followPlayhead()
{
    const auto end = m_playhead.end();
    if (isZero(end))
        return;
    if (!m_events.events().empty()) // use the last event's time: events lag behind the clock, but arrive in order
        m_sequence.markLostGossip(m_events.events().back().at);
    auto width = m_scale.to - m_scale.from;
    const bool isFirst = width <= Duration::zero();
    if (isFirst)
        width = initialVisibleDuration;
    const auto moment = m_playhead.moment();
    const bool isOutside = isFirst || moment < m_scale.from + width / 20 || moment > m_scale.to - width / 20;
    if (m_playhead.isLive() && m_followsLabTime)
        setVisibleRange(end + width / 20 - width, end + width / 20);
    else if (!m_playhead.isLive() && isOutside)
        setVisibleRange(moment - scaleDuration(width, playheadPositionRatio),
            moment + scaleDuration(width, 1 - playheadPositionRatio));
    else
        updateLayout();
}

void SequenceView::setVisibleRange(Time from, Time to)
{
    if (from < m_playhead.begin()) { // don't scroll past the start of the run
        to += m_playhead.begin() - from;
        from = m_playhead.begin();
    }
    m_scale.from = from;
    m_scale.to = to;
    m_followsLabTime = to >= m_playhead.end();
    updateLayout();
    Q_EMIT scaleChanged();
}

void SequenceView::zoom(double factor, Time around)
{
    if (isZero(m_playhead.end()))
        return;
    const auto width = m_scale.to - m_scale.from;
    const auto widthMax =
        std::max<Duration>(initialVisibleDuration, scaleDuration(m_playhead.end() - m_playhead.begin(), 1.1));
    const auto newWidth = std::clamp<Duration>(scaleDuration(width, factor), visibleDurationMin, widthMax);
    const double fraction = std::clamp(seconds(around - m_scale.from) / std::max(1e-9, seconds(width)), 0.0, 1.0);
    const auto from = around - scaleDuration(newWidth, fraction);
    setVisibleRange(from, from + newWidth);
}

void SequenceView::zoom(double factor) { zoom(factor, m_playhead.moment()); }

QString SequenceView::visibleDurationText() const
{
    const bool hasTime = m_scale.to > m_scale.from; // before a run starts, report the initial duration
    const double width = seconds(hasTime ? m_scale.to - m_scale.from : Duration(initialVisibleDuration));
    return width < 1 ? tr("%1 ms wide").arg(qRound(width * 1000)) : tr("%1 wide").arg(spanText(width));
}

bool SequenceView::isNarrow() const
{
    return viewport()->width() < QFontMetrics(Theme::font()).averageCharWidth() * narrowViewCharacters;
}

qreal SequenceView::nameColumnWidth() const
{
    const qreal charWidth = QFontMetricsF(Theme::font()).averageCharWidth();
    return isNarrow() ? charWidth * 6 : charWidth * 21;
}

qreal SequenceView::rulerHeight() const { return QFontMetricsF(m_sizes.font).height() + 8; }

void SequenceView::updateLayout()
{
    m_sizes = SequenceSizes::fromTheme(isNarrow());
    m_scale.left = nameColumnWidth() + 6;
    m_scale.right = std::max(m_scale.left + 1, qreal(viewport()->width()) - 16);
    m_lanes =
        m_snapshot ? layoutLanes(m_snapshot->nodes, m_sequence.items(), m_scale, m_sizes) : std::vector<SequenceLane>();
    m_sizes.fitLanes(m_lanes, viewport()->height() - rulerHeight());
    m_placedItems = layoutSequence(m_sequence.items(), m_lanes, m_scale, m_sizes, m_playhead.moment());
    const int contentHeight = int(qreal(m_lanes.size()) * m_sizes.laneHeight),
              availableHeight = viewport()->height() - int(rulerHeight());
    verticalScrollBar()->setPageStep(std::max(0, availableHeight));
    verticalScrollBar()->setSingleStep(int(m_sizes.laneHeight));
    verticalScrollBar()->setRange(0, std::max(0, contentHeight - availableHeight));
    viewport()->update();
}

QRectF SequenceView::boxOf(const PlacedSequenceItem& placedItem) const
{
    return placedItem.box.translated(0, rulerHeight() - verticalScrollBar()->value());
}

QPointF SequenceView::laneNamePosition(int lane) const
{
    return {nameColumnWidth() / 2, m_lanes[std::size_t(lane)].y + rulerHeight() - verticalScrollBar()->value()};
}

QSize SequenceView::sizeHint() const { return {900, int(rulerHeight() + 5 * m_sizes.laneHeight)}; }

QSize SequenceView::minimumSizeHint() const { return {240, int(rulerHeight() + m_sizes.laneHeight)}; }

void SequenceView::resizeEvent(QResizeEvent*) { updateLayout(); }

void SequenceView::showEvent(QShowEvent*)
{
    followPlayhead();
    Q_EMIT scaleChanged();
}

void SequenceView::hideEvent(QHideEvent*) { Q_EMIT scaleChanged(); }

void SequenceView::changeEvent(QEvent* event)
{
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        updateLayout();
}

QString SequenceView::accessibleText(const SequenceItem& item) const
{
    QStringList parts{labTime(item.from, m_playhead.labStart()), sanitizeLine(item.node)};
    if (item.kind == SequenceItem::Kind::Message)
        parts << (item.isLost
                ? tr("%1, on its way to %2").arg(item.text, sanitizeLine(item.peer))
                : tr("%1, to %2").arg(item.text.isEmpty() ? tr("scrape") : item.text, sanitizeLine(item.peer)));
    else
        parts << item.text;
    if (item.kind == SequenceItem::Kind::Wait)
        parts << spanText(seconds((isZero(item.to) ? m_playhead.moment() : item.to) - item.from));
    if (item.bytes > 0)
        parts << tr("%1 bytes").arg(item.bytes);
    if (item.kind == SequenceItem::Kind::Message && item.to > item.from)
        parts << tr("took %1 ms").arg(decimalText(seconds(item.to - item.from) * 1000));
    if (!isZero(item.previousArrival))
        parts << tr("%1 after the previous one").arg(distanceText(item.to - item.previousArrival));
    return parts.join(QStringLiteral(", "));
}

const PlacedSequenceItem* SequenceView::itemAt(const QPointF& position) const
{
    constexpr qreal hitTolerance = 5;
    const QPointF at = position - QPointF(0, rulerHeight() - verticalScrollBar()->value());
    for (const auto& placedItem : m_placedItems | std::views::reverse) // topmost item first
        if (placedItem.box.adjusted(-2, -2, 2, 2).contains(at))
            return &placedItem;
    for (const auto& placedItem : m_placedItems | std::views::reverse) {
        if (placedItem.item->kind != SequenceItem::Kind::Message)
            continue;
        const auto& line = placedItem.line;
        const double projection = std::clamp(
            QPointF::dotProduct(at - line.p1(), line.p2() - line.p1()) / std::max(1.0, line.length() * line.length()),
            0.0, 1.0);
        if (QLineF(at, line.pointAt(projection)).length() <= hitTolerance)
            return &placedItem;
    }
    return nullptr;
}

const PlacedSequenceItem* SequenceView::selectedItem() const
{
    const auto* item = m_playhead.selectedEvent() == 0 ? nullptr : m_sequence.find(m_playhead.selectedEvent());
    const auto found = std::ranges::find(m_placedItems, item, &PlacedSequenceItem::item);
    return item && found != m_placedItems.end() ? &*found : nullptr;
}

void SequenceView::selectItem(const PlacedSequenceItem& placedItem)
{
    const auto& item = *placedItem.item; // moving the playhead rebuilds the layout and invalidates `placedItem`
    const auto text = accessibleText(item);
    m_playhead.goTo(item.from, item.event);
    setAccessibleDescription(text);
    QAccessibleEvent changed(this, QAccessible::DescriptionChanged);
    QAccessible::updateAccessibility(&changed);
}

void SequenceView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return;
    if (event->position().x() < nameColumnWidth()) {
        for (std::size_t i = 0; i < m_lanes.size(); ++i)
            if (!m_lanes[i].isCollapsed() &&
                std::abs(laneNamePosition(int(i)).y() - event->position().y()) < m_sizes.laneHeight / 2)
                Q_EMIT nodeSelected(QString::fromStdString(m_lanes[i].nodes.front()));
        return;
    }
    const auto* placedItem = itemAt(event->position());
    if (!placedItem)
        return m_playhead.goTo(m_scale.timeAt(event->position().x()));
    const auto id = placedItem->item->event;
    selectItem(*placedItem);
    Q_EMIT eventActivated(id);
}

void SequenceView::mouseMoveEvent(QMouseEvent* event)
{
    const bool isOverNames = event->position().x() < nameColumnWidth();
    if (event->buttons() & Qt::LeftButton && !isOverNames && !itemAt(event->position()))
        m_playhead.goTo(m_scale.timeAt(event->position().x()));
    const auto* placedItem = isOverNames ? nullptr : itemAt(event->position());
    const auto hovered = placedItem ? placedItem->item->event : 0;
    viewport()->setCursor(placedItem || isOverNames ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (hovered != m_hoveredEvent) {
        m_hoveredEvent = hovered;
        viewport()->update();
    }
}

bool SequenceView::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave && m_hoveredEvent != 0) {
        m_hoveredEvent = 0;
        viewport()->update();
    }
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QString text;
    if (const auto* placedItem = itemAt(help->pos()))
        text = placedItem->count > 1
            ? tr("%1 like this: %2").arg(placedItem->count).arg(accessibleText(*placedItem->item))
            : accessibleText(*placedItem->item);
    else if (help->pos().x() < nameColumnWidth())
        for (std::size_t i = 0; i < m_lanes.size(); ++i)
            if (std::abs(laneNamePosition(int(i)).y() - help->pos().y()) < m_sizes.laneHeight / 2)
                for (const auto& name : m_lanes[i].nodes)
                    text += (text.isEmpty() ? QString() : QStringLiteral("\n")) + sanitizeLine(name);
    QToolTip::showText(help->globalPos(), text, viewport());
    return true;
}

void SequenceView::wheelEvent(QWheelEvent* event)
{
    const auto wheelDelta = event->angleDelta().y() != 0 ? event->angleDelta().y() : event->angleDelta().x();
    event->accept();
    if (event->modifiers() & Qt::ControlModifier)
        return zoom(std::pow(zoomStep, -wheelDelta / 120.0), m_scale.timeAt(event->position().x()));
    const auto offset = scaleDuration(m_scale.to - m_scale.from, -wheelDelta / 120.0 / 10);
    const auto last = m_playhead.end() + (m_scale.to - m_scale.from) / 20;
    setVisibleRange(
        std::min(m_scale.from + offset, last - (m_scale.to - m_scale.from)), std::min(m_scale.to + offset, last));
}

/// Selects the next or previous item in the lane, starting at the playhead if nothing is selected. Scrolls if there is
/// no such item in view.
void SequenceView::moveSelectionInLane(int direction)
{
    const auto* current = selectedItem();
    const auto selected = std::ranges::find_if(m_lanes, [&](const SequenceLane& lane) {
        return !lane.isCollapsed() && lane.nodes.front() == m_selectedNode.toStdString();
    });
    const int lane = current ? current->lane : selected == m_lanes.end() ? 0 : int(selected - m_lanes.begin());
    const auto from =
        current ? std::pair(current->item->from, current->item->event) : std::pair(m_playhead.moment(), EventId{0});
    const PlacedSequenceItem* next = nullptr;
    for (const auto& placedItem : m_placedItems) {
        const std::pair at(placedItem.item->from, placedItem.item->event);
        const bool isAhead = placedItem.lane == lane && (direction > 0 ? at > from : at < from);
        if (isAhead &&
            (!next ||
                (direction > 0 ? at < std::pair(next->item->from, next->item->event)
                               : at > std::pair(next->item->from, next->item->event))))
            next = &placedItem;
    }
    if (next)
        return selectItem(*next);
    setVisibleRange(m_scale.from + scaleDuration(m_scale.to - m_scale.from, direction * 0.3),
        m_scale.to + scaleDuration(m_scale.to - m_scale.from, direction * 0.3));
}

/// Selects the item nearest in time in the next non-empty lane.
void SequenceView::moveSelectionAcrossLanes(int direction)
{
    const auto* current = selectedItem();
    const auto moment = current ? current->item->from : m_playhead.moment();
    const int count = int(m_lanes.size());
    for (int lane = (current                ? current->lane
                            : direction > 0 ? -1
                                            : count) +
             direction;
         lane >= 0 && lane < count; lane += direction) {
        const PlacedSequenceItem* nearest = nullptr;
        for (const auto& placedItem : m_placedItems)
            if (placedItem.lane == lane &&
                (!nearest ||
                    std::chrono::abs(placedItem.item->from - moment) < std::chrono::abs(nearest->item->from - moment)))
                nearest = &placedItem;
        if (nearest)
            return selectItem(*nearest);
    }
}

void SequenceView::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return moveSelectionInLane(-1);
    case Qt::Key_Right:
        return moveSelectionInLane(1);
    case Qt::Key_Up:
        return moveSelectionAcrossLanes(-1);
    case Qt::Key_Down:
        return moveSelectionAcrossLanes(1);
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        if (const auto* placedItem = selectedItem())
            Q_EMIT eventActivated(placedItem->item->event);
        return;
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        return zoom(1 / zoomStep);
    case Qt::Key_Minus:
        return zoom(zoomStep);
    case Qt::Key_Home:
        return m_playhead.goTo(m_playhead.begin());
    case Qt::Key_End:
        return m_playhead.goLive();
    default:
        QAbstractScrollArea::keyPressEvent(event);
    }
}

void SequenceView::focusInEvent(QFocusEvent*) { viewport()->update(); }

void SequenceView::focusOutEvent(QFocusEvent*) { viewport()->update(); }

} // namespace halab::app
