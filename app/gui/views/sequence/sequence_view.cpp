#include "gui/views/sequence/sequence_view.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/playhead.h"
#include "gui/views/events/event_filter.h"
#include "gui/views/events/event_model.h"
#include "gui/views/sequence/sequence_rows.h"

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
constexpr int followMsPerItem = 2, followMsPerLane = 10, followIntervalMaxMs = 2000;
/// Position of the playhead, as a fraction of the width, after the view scrolls to follow it.
constexpr double playheadPositionRatio = 0.7;

Duration scaleDuration(Duration duration, double factor)
{
    return Duration(Duration::rep(double(duration.count()) * factor));
}

} // namespace

SequenceView::SequenceView(EventModel& events, EventFilter& filter, Playhead& playhead, QWidget* parent)
    : LaneView(parent)
    , m_events(events)
    , m_playhead(playhead)
    , m_sequence([&filter](const Event& event) { return filter.accepts(event); })
{
    setObjectName(QStringLiteral("sequence"));
    setAccessibleName(tr("What happened and when, with one lane for each node"));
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
    connect(this, &LaneView::itemSelected, this, [this](EventId event) {
        if (const auto* item = m_sequence.find(event))
            m_playhead.goTo(item->from, event);
    });
}

void SequenceView::clear()
{
    m_snapshot.reset();
    m_sequence.clear();
    m_from = m_to = zeroTime;
    m_followsLabTime = true;
    m_hoveredEvent = 0;
    setSelectedNode({});
    loadRows();
    Q_EMIT scaleChanged();
}

void SequenceView::addEventRows(int first, int last)
{
    for (int row = first; row <= last; ++row)
        m_sequence.add(*m_events.eventAt(row));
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

void SequenceView::scheduleFollow()
{
    const int delayMs = int(placedItems().size()) * followMsPerItem + int(lanes().rows.size()) * followMsPerLane;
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
    auto width = m_to - m_from;
    const bool isFirst = width <= Duration::zero();
    if (isFirst)
        width = initialVisibleDuration;
    const auto moment = m_playhead.moment();
    const bool isOutside = isFirst || moment < m_from + width / 20 || moment > m_to - width / 20;
    if (m_playhead.isLive() && m_followsLabTime)
        setVisibleRange(end + width / 20 - width, end + width / 20);
    else if (!m_playhead.isLive() && isOutside)
        setVisibleRange(moment - scaleDuration(width, playheadPositionRatio),
            moment + scaleDuration(width, 1 - playheadPositionRatio));
    else
        loadRows();
}

void SequenceView::setVisibleRange(Time from, Time to)
{
    if (from < m_playhead.begin()) { // don't scroll past the start of the run
        to += m_playhead.begin() - from;
        from = m_playhead.begin();
    }
    m_from = from;
    m_to = to;
    m_followsLabTime = to >= m_playhead.end();
    loadRows();
    Q_EMIT scaleChanged();
}

void SequenceView::zoom(double factor, Time around)
{
    if (isZero(m_playhead.end()))
        return;
    const auto width = m_to - m_from;
    const auto widthMax =
        std::max<Duration>(initialVisibleDuration, scaleDuration(m_playhead.end() - m_playhead.begin(), 1.1));
    const auto newWidth = std::clamp<Duration>(scaleDuration(width, factor), visibleDurationMin, widthMax);
    const double fraction = std::clamp(seconds(around - m_from) / std::max(1e-9, seconds(width)), 0.0, 1.0);
    const auto from = around - scaleDuration(newWidth, fraction);
    setVisibleRange(from, from + newWidth);
}

void SequenceView::zoom(double factor) { zoom(factor, m_playhead.moment()); }

QString SequenceView::visibleDurationText() const
{
    const bool hasTime = m_to > m_from; // before a run starts, report the initial duration
    const double width = seconds(hasTime ? m_to - m_from : Duration(initialVisibleDuration));
    return width < 1 ? tr("%1 ms wide").arg(qRound(width * 1000)) : tr("%1 wide").arg(spanText(width));
}

void SequenceView::loadRows()
{
    if (!m_snapshot || isZero(m_from))
        return setLanes({.placeholder = tr("Nothing has happened yet")});
    const auto* selected = m_sequence.find(m_playhead.selectedEvent());
    setSelectedId(selected ? selected->event : 0);
    setLanes({.labStart = m_playhead.labStart(),
        .from = m_from,
        .to = m_to,
        .rows = makeSequenceRows(m_sequence.items(), *m_snapshot, m_from, m_to, m_playhead.moment()),
        .playhead = m_playhead.moment(),
        .placeholder = tr("No matching events in this period")});
}

/// Fades the items that are unrelated to the one under the pointer, and those that lie after the playhead.
qreal SequenceView::opacityOf(const LaneItem& item) const
{
    const auto* hovered = m_sequence.find(m_hoveredEvent);
    const auto* other = hovered ? m_sequence.find(item.id) : nullptr;
    if (other && hovered != other && !m_sequence.isCausallyRelated(*hovered, *other))
        return 0.25;
    return item.sentAt > m_playhead.moment() ? 0.5 : 1;
}

void SequenceView::showEvent(QShowEvent*)
{
    followPlayhead();
    Q_EMIT scaleChanged();
}

void SequenceView::hideEvent(QHideEvent*) { Q_EMIT scaleChanged(); }

QString SequenceView::describe(const LaneItem& laneItem, const Lane& lane) const
{
    const auto* found = m_sequence.find(laneItem.id);
    if (!found)
        return LaneView::describe(laneItem, lane);
    const auto& item = *found;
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

void SequenceView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || event->position().x() < scale().left || itemAt(event->position()))
        return LaneView::mousePressEvent(event);
    m_playhead.goTo(scale().timeAt(event->position().x()));
}

void SequenceView::mouseMoveEvent(QMouseEvent* event)
{
    LaneView::mouseMoveEvent(event);
    const auto* placed = itemAt(event->position());
    setHoveredEvent(placed ? placed->item().id : 0);
    if (!placed && event->buttons().testFlag(Qt::LeftButton) && event->position().x() >= scale().left)
        m_playhead.goTo(scale().timeAt(event->position().x()));
}

void SequenceView::setHoveredEvent(EventId event)
{
    if (std::exchange(m_hoveredEvent, event) != event)
        viewport()->update();
}

bool SequenceView::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave)
        setHoveredEvent(0);
    return LaneView::viewportEvent(event);
}

void SequenceView::wheelEvent(QWheelEvent* event)
{
    const auto wheelDelta = event->angleDelta().y() != 0 ? event->angleDelta().y() : event->angleDelta().x();
    event->accept();
    if (event->modifiers() & Qt::ControlModifier)
        return zoom(std::pow(zoomStep, -wheelDelta / 120.0), scale().timeAt(event->position().x()));
    const auto offset = scaleDuration(m_to - m_from, -wheelDelta / 120.0 / 10);
    const auto last = m_playhead.end() + (m_to - m_from) / 20;
    setVisibleRange(std::min(m_from + offset, last - (m_to - m_from)), std::min(m_to + offset, last));
}

void SequenceView::onEdgeReached(int direction)
{
    const auto offset = scaleDuration(m_to - m_from, direction * 0.3);
    setVisibleRange(m_from + offset, m_to + offset);
}

void SequenceView::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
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
        LaneView::keyPressEvent(event);
    }
}

} // namespace halab::app
