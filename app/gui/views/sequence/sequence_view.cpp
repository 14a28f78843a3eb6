#include "gui/views/sequence/sequence_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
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

constexpr auto widthAtFirst = std::chrono::seconds{20}; ///< At this scale, a two-second wait has space for its label.
constexpr auto widthMin = std::chrono::milliseconds{2};
/// Ten updates per second are enough for a live run, because messages are animated in the topology view instead.
constexpr int followEveryMs = 100;
/// The update interval grows with the number of items and lanes, which keeps the CPU load roughly constant.
constexpr int followMsPerItem = 2, followMsPerLane = 10, followAtLeastEveryMs = 1000;
/// Below this width, in average characters, lanes show node icons without names.
constexpr int namesFrom = 70;
/// Position of the playhead, as a fraction of the width, after the view scrolls to follow it.
constexpr double playheadShare = 0.7;

Duration stretched(Duration span, double factor) { return Duration(Duration::rep(double(span.count()) * factor)); }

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
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &SequenceView::follow);
    connect(&events, &QAbstractItemModel::rowsInserted, this,
        [this](const QModelIndex&, int first, int last) { addRows(first, last); });
    connect(&events, &QAbstractItemModel::modelReset, this, &SequenceView::rebuild);
    connect(&playhead, &Playhead::runChanged, this, &SequenceView::followSoon);
    connect(&playhead, &Playhead::moved, this, [this] {
        m_isAtEnd = m_isAtEnd || m_playhead.isLive();
        follow();
    });
    connect(verticalScrollBar(), &QScrollBar::valueChanged, viewport(), qOverload<>(&QWidget::update));
    connect(&Theme::instance(), &Theme::changed, this, &SequenceView::arrange);
}

void SequenceView::clear()
{
    m_snapshot.reset();
    m_sequence.clear();
    m_scale = {};
    m_isAtEnd = true;
    m_hovered = 0;
    m_selectedNode.clear();
    arrange();
    Q_EMIT scaleChanged();
}

void SequenceView::addRows(int first, int last)
{
    const auto frontOf = [this] { return m_sequence.items().empty() ? nullptr : &m_sequence.items().front(); };
    const auto* before = frontOf();
    for (int row = first; row <= last; ++row)
        m_sequence.add(*m_events.eventAt(row));
    if (before && before != frontOf())
        arrange(); // the layout may point to items that were just dropped
    followSoon();
}

void SequenceView::rebuild()
{
    m_sequence.clear();
    if (m_events.rowCount() > 0)
        addRows(0, m_events.rowCount() - 1);
    follow();
}

void SequenceView::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    const bool isFirst = !std::exchange(m_snapshot, snapshot);
    if (isFirst && isVisible())
        return follow(); // otherwise the view would briefly claim that nothing has happened
    followSoon();
}

void SequenceView::setSelectedNode(const QString& node)
{
    m_selectedNode = node;
    viewport()->update();
}

void SequenceView::followSoon()
{
    const int wanted = int(m_placed.size()) * followMsPerItem + int(m_lanes.size()) * followMsPerLane;
    if (isVisible() && !m_soon.isActive())
        m_soon.start(std::clamp(wanted, followEveryMs, followAtLeastEveryMs));
}

void SequenceView::follow()
{
    const auto end = m_playhead.end();
    if (isZero(end))
        return;
    if (!m_events.events().empty()) // use the last event's time: events lag behind the clock, but arrive in order
        m_sequence.settle(m_events.events().back().at);
    auto width = m_scale.to - m_scale.from;
    const bool isFirst = width <= Duration::zero();
    if (isFirst)
        width = widthAtFirst;
    const auto moment = m_playhead.moment();
    const bool isOutside = isFirst || moment < m_scale.from + width / 20 || moment > m_scale.to - width / 20;
    if (m_playhead.isLive() && m_isAtEnd)
        setScale(end + width / 20 - width, end + width / 20);
    else if (!m_playhead.isLive() && isOutside)
        setScale(moment - stretched(width, playheadShare), moment + stretched(width, 1 - playheadShare));
    else
        arrange();
}

void SequenceView::setScale(Time from, Time to)
{
    if (from < m_playhead.begin()) { // don't scroll past the start of the run
        to += m_playhead.begin() - from;
        from = m_playhead.begin();
    }
    m_scale.from = from;
    m_scale.to = to;
    m_isAtEnd = to >= m_playhead.end();
    arrange();
    Q_EMIT scaleChanged();
}

void SequenceView::zoom(double factor, Time around)
{
    if (isZero(m_playhead.end()))
        return;
    const auto width = m_scale.to - m_scale.from;
    const auto whole = std::max<Duration>(widthAtFirst, stretched(m_playhead.end() - m_playhead.begin(), 1.1));
    const auto wanted = std::clamp<Duration>(stretched(width, factor), widthMin, whole);
    const double share = std::clamp(seconds(around - m_scale.from) / std::max(1e-9, seconds(width)), 0.0, 1.0);
    const auto from = around - stretched(wanted, share);
    setScale(from, from + wanted);
}

void SequenceView::zoom(double factor) { zoom(factor, m_playhead.moment()); }

QString SequenceView::widthText() const
{
    const bool hasTime = m_scale.to > m_scale.from; // before a run starts, report the initial duration
    const double width = seconds(hasTime ? m_scale.to - m_scale.from : Duration(widthAtFirst));
    return width < 1 ? tr("%1 ms wide").arg(qRound(width * 1000)) : tr("%1 wide").arg(spanText(width));
}

bool SequenceView::isNarrow() const
{
    return viewport()->width() < QFontMetrics(Theme::font()).averageCharWidth() * namesFrom;
}

qreal SequenceView::namesWidth() const
{
    const qreal letter = QFontMetricsF(Theme::font()).averageCharWidth();
    return isNarrow() ? letter * 6 : letter * 21;
}

qreal SequenceView::rulerHeight() const { return QFontMetricsF(m_sizes.font).height() + 8; }

void SequenceView::arrange()
{
    m_sizes = SequenceSizes::ofTheme(isNarrow());
    m_scale.left = namesWidth() + 6;
    m_scale.right = std::max(m_scale.left + 1, qreal(viewport()->width()) - 16);
    m_lanes = m_snapshot ? layoutLanes(m_snapshot->nodes, m_sequence.items(), m_scale, m_sizes) : std::vector<Lane>();
    m_sizes.squeeze(m_lanes, viewport()->height() - rulerHeight());
    m_placed = layoutSequence(m_sequence.items(), m_lanes, m_scale, m_sizes, m_playhead.moment());
    const int wanted = int(qreal(m_lanes.size()) * m_sizes.lane), room = viewport()->height() - int(rulerHeight());
    verticalScrollBar()->setPageStep(std::max(0, room));
    verticalScrollBar()->setSingleStep(int(m_sizes.lane));
    verticalScrollBar()->setRange(0, std::max(0, wanted - room));
    viewport()->update();
}

QRectF SequenceView::boxOf(const PlacedItem& one) const
{
    return one.box.translated(0, rulerHeight() - verticalScrollBar()->value());
}

QPointF SequenceView::nameOf(int lane) const
{
    return {namesWidth() / 2, m_lanes[std::size_t(lane)].y + rulerHeight() - verticalScrollBar()->value()};
}

QSize SequenceView::sizeHint() const { return {900, int(rulerHeight() + 5 * m_sizes.lane)}; }

QSize SequenceView::minimumSizeHint() const { return {240, int(rulerHeight() + m_sizes.lane)}; }

void SequenceView::resizeEvent(QResizeEvent*) { arrange(); }

void SequenceView::showEvent(QShowEvent*)
{
    follow();
    Q_EMIT scaleChanged();
}

void SequenceView::hideEvent(QHideEvent*) { Q_EMIT scaleChanged(); }

void SequenceView::changeEvent(QEvent* event)
{
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        arrange();
}

QString SequenceView::spoken(const SequenceItem& item) const
{
    QStringList parts{labTime(item.from, m_playhead.start()), shownLine(item.node)};
    if (item.kind == SequenceItem::Kind::Message)
        parts << (item.isLost
                ? tr("%1, on its way to %2").arg(item.text, shownLine(item.peer))
                : tr("%1, to %2").arg(item.text.isEmpty() ? tr("scrape") : item.text, shownLine(item.peer)));
    else
        parts << item.text;
    if (item.kind == SequenceItem::Kind::Wait)
        parts << spanText(seconds((isZero(item.to) ? m_playhead.moment() : item.to) - item.from));
    if (item.bytes > 0)
        parts << tr("%1 bytes").arg(item.bytes);
    if (item.kind == SequenceItem::Kind::Message && item.to > item.from)
        parts << tr("took %1 ms").arg(decimalText(seconds(item.to - item.from) * 1000));
    if (!isZero(item.previous))
        parts << tr("%1 after the previous one").arg(distanceText(item.to - item.previous));
    return parts.join(QStringLiteral(", "));
}

const PlacedItem* SequenceView::itemAt(const QPointF& position) const
{
    constexpr qreal near = 5;
    const QPointF at = position - QPointF(0, rulerHeight() - verticalScrollBar()->value());
    for (const auto& one : m_placed | std::views::reverse) // topmost item first
        if (one.box.adjusted(-2, -2, 2, 2).contains(at))
            return &one;
    for (const auto& one : m_placed | std::views::reverse) {
        if (one.item->kind != SequenceItem::Kind::Message)
            continue;
        const auto& line = one.line;
        const double along = std::clamp(
            QPointF::dotProduct(at - line.p1(), line.p2() - line.p1()) / std::max(1.0, line.length() * line.length()),
            0.0, 1.0);
        if (QLineF(at, line.pointAt(along)).length() <= near)
            return &one;
    }
    return nullptr;
}

const PlacedItem* SequenceView::chosen() const
{
    const auto* item = m_playhead.chosenEvent() == 0 ? nullptr : m_sequence.find(m_playhead.chosenEvent());
    const auto found = std::ranges::find(m_placed, item, &PlacedItem::item);
    return item && found != m_placed.end() ? &*found : nullptr;
}

void SequenceView::choose(const PlacedItem& one)
{
    const auto& item = *one.item; // moving the playhead rebuilds the layout and invalidates `placedItem`
    const auto text = spoken(item);
    m_playhead.goTo(item.from, item.event);
    setAccessibleDescription(text);
    QAccessibleEvent changed(this, QAccessible::DescriptionChanged);
    QAccessible::updateAccessibility(&changed);
}

void SequenceView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return;
    if (event->position().x() < namesWidth()) {
        for (std::size_t i = 0; i < m_lanes.size(); ++i)
            if (!m_lanes[i].isQuiet() && std::abs(nameOf(int(i)).y() - event->position().y()) < m_sizes.lane / 2)
                Q_EMIT nodeChosen(QString::fromStdString(m_lanes[i].nodes.front()));
        return;
    }
    const auto* one = itemAt(event->position());
    if (!one)
        return m_playhead.goTo(m_scale.timeAt(event->position().x()));
    const auto id = one->item->event;
    choose(*one);
    Q_EMIT opened(id);
}

void SequenceView::mouseMoveEvent(QMouseEvent* event)
{
    const bool isName = event->position().x() < namesWidth();
    if (event->buttons() & Qt::LeftButton && !isName && !itemAt(event->position()))
        m_playhead.goTo(m_scale.timeAt(event->position().x()));
    const auto* one = isName ? nullptr : itemAt(event->position());
    const auto hovered = one ? one->item->event : 0;
    viewport()->setCursor(one || isName ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (hovered != m_hovered) {
        m_hovered = hovered;
        viewport()->update();
    }
}

bool SequenceView::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave && m_hovered != 0) {
        m_hovered = 0;
        viewport()->update();
    }
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QString text;
    if (const auto* one = itemAt(help->pos()))
        text = one->count > 1 ? tr("%1 like this: %2").arg(one->count).arg(spoken(*one->item)) : spoken(*one->item);
    else if (help->pos().x() < namesWidth())
        for (std::size_t i = 0; i < m_lanes.size(); ++i)
            if (std::abs(nameOf(int(i)).y() - help->pos().y()) < m_sizes.lane / 2)
                for (const auto& name : m_lanes[i].nodes)
                    text += (text.isEmpty() ? QString() : QStringLiteral("\n")) + shownLine(name);
    QToolTip::showText(help->globalPos(), text, viewport());
    return true;
}

void SequenceView::wheelEvent(QWheelEvent* event)
{
    const auto turned = event->angleDelta().y() != 0 ? event->angleDelta().y() : event->angleDelta().x();
    event->accept();
    if (event->modifiers() & Qt::ControlModifier)
        return zoom(std::pow(zoomStep, -turned / 120.0), m_scale.timeAt(event->position().x()));
    const auto by = stretched(m_scale.to - m_scale.from, -turned / 120.0 / 10);
    const auto last = m_playhead.end() + (m_scale.to - m_scale.from) / 20;
    setScale(std::min(m_scale.from + by, last - (m_scale.to - m_scale.from)), std::min(m_scale.to + by, last));
}

/// Selects the next or previous item in the lane, starting at the playhead if nothing is selected. Scrolls if there is
/// no such item in view.
void SequenceView::moveAlong(int by)
{
    const auto* now = chosen();
    const auto selected = std::ranges::find_if(m_lanes,
        [&](const Lane& lane) { return !lane.isQuiet() && lane.nodes.front() == m_selectedNode.toStdString(); });
    const int lane = now ? now->lane : selected == m_lanes.end() ? 0 : int(selected - m_lanes.begin());
    const auto from = now ? std::pair(now->item->from, now->item->event) : std::pair(m_playhead.moment(), EventId{0});
    const PlacedItem* next = nullptr;
    for (const auto& one : m_placed) {
        const std::pair at(one.item->from, one.item->event);
        const bool isAhead = one.lane == lane && (by > 0 ? at > from : at < from);
        if (isAhead &&
            (!next ||
                (by > 0 ? at < std::pair(next->item->from, next->item->event)
                        : at > std::pair(next->item->from, next->item->event))))
            next = &one;
    }
    if (next)
        return choose(*next);
    setScale(m_scale.from + stretched(m_scale.to - m_scale.from, by * 0.3),
        m_scale.to + stretched(m_scale.to - m_scale.from, by * 0.3));
}

/// Selects the item nearest in time in the next non-empty lane.
void SequenceView::moveAcross(int by)
{
    const auto* now = chosen();
    const auto moment = now ? now->item->from : m_playhead.moment();
    const int count = int(m_lanes.size());
    for (int lane = (now ? now->lane : by > 0 ? -1 : count) + by; lane >= 0 && lane < count; lane += by) {
        const PlacedItem* nearest = nullptr;
        for (const auto& one : m_placed)
            if (one.lane == lane &&
                (!nearest ||
                    std::chrono::abs(one.item->from - moment) < std::chrono::abs(nearest->item->from - moment)))
                nearest = &one;
        if (nearest)
            return choose(*nearest);
    }
}

void SequenceView::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return moveAlong(-1);
    case Qt::Key_Right:
        return moveAlong(1);
    case Qt::Key_Up:
        return moveAcross(-1);
    case Qt::Key_Down:
        return moveAcross(1);
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        if (const auto* one = chosen())
            Q_EMIT opened(one->item->event);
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
