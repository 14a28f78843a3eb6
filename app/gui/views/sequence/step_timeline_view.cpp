#include "gui/views/sequence/step_timeline_view.h"

#include "cluster/picture/plan.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QScrollBar>

namespace halab::app {

namespace {

/// Lab time per unit of the horizontal scroll bar.
constexpr std::chrono::milliseconds scrollUnit{100};

} // namespace

StepTimelineView::StepTimelineView(const lab::StepTimelineBuilder& reader, QWidget* parent)
    : LaneView(parent)
    , m_reader(reader)
{
    setObjectName(QStringLiteral("stepStoryView"));
    setAccessibleName(tr("The timeline of this step, with one row for each node"));
    const auto keepScrollPosition = [this] { m_newestEventAtScroll = m_newestEvent; };
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, keepScrollPosition);
    connect(this, &LaneView::itemSelected, this, keepScrollPosition);
    connect(this, &LaneView::laidOut, this, &StepTimelineView::scrollToNewestItem);
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, this, &StepTimelineView::loadRows);
}

/// Displays the time range `part`. If the user has scrolled back in time, keeps that scroll position until a different
/// step is shown.
void StepTimelineView::showPart(const TimelinePart& part, const lab::Snapshot& snapshot)
{
    auto* timeScrollBar = horizontalScrollBar();
    const bool isFollowing = timeScrollBar->value() == timeScrollBar->maximum() || part.from != m_part.from;
    const int scrolledTo = timeScrollBar->value();
    m_part = part;
    m_labStartTime = snapshot.startedAt;
    m_nodes = nodesInOrder(snapshot);
    m_receiverTitles.clear();
    for (const auto& node : snapshot.nodes)
        if (auto title = lab::receiverTitleOf(snapshot, node); !title.empty())
            m_receiverTitles[node.name] = std::move(title);
    m_hidesReminders = snapshot.hidesCause();
    m_period = m_reader.period(part.from, part.passedAt, part.until);
    timeScrollBar->setPageStep(int((m_period.to - m_period.from) / scrollUnit));
    timeScrollBar->setSingleStep(timeScrollBar->pageStep() / 10);
    timeScrollBar->setRange(0, std::max(0, int((m_period.from - m_labStartTime) / scrollUnit)));
    {
        const QSignalBlocker blocker(timeScrollBar);
        timeScrollBar->setValue(isFollowing ? timeScrollBar->maximum() : scrolledTo);
    }
    loadRows();
}

void StepTimelineView::clear()
{
    m_part = {};
    m_newestEventAtScroll = 0;
    setSelectedId(0);
    horizontalScrollBar()->setRange(0, 0);
    loadRows();
}

void StepTimelineView::loadRows()
{
    if (isZero(m_part.from))
        return setLanes({});
    const auto* scrollBar = horizontalScrollBar();
    const Time from =
        scrollBar->value() == scrollBar->maximum() ? m_period.from : m_labStartTime + scrollBar->value() * scrollUnit;
    Lanes out{.labStart = m_labStartTime, .from = from, .to = from + (m_period.to - m_period.from)};
    auto rows = m_reader.rows(m_nodes, {.from = from, .to = out.to}, m_part.until, m_part.display);
    if (horizontalScrollBar()->value() == horizontalScrollBar()->maximum()) // earlier steps are shown in full
        for (auto& row : rows)
            std::erase_if(row.blocks, [&](const auto& block) { return isOffTopic(block, m_part.display); });
    if (m_hidesReminders)
        for (auto& row : rows)
            std::ranges::for_each(row.blocks, hideReminder);
    for (const auto& row : rows) {
        out.rows.push_back(makeTimelineLane(row, from, m_part.until));
        if (row.peer.empty() && m_receiverTitles.contains(row.node))
            out.rows.back().cells.front() = sanitizeLine(m_receiverTitles.at(row.node));
    }
    const auto& steps = m_reader.steps();
    for (auto number = steps.size(); number > 0; --number)
        if (steps[number - 1].from <= m_part.from)
            out.dividers.emplace_back(steps[number - 1].from, tr("step %1").arg(number));
    setLanes(std::move(out));
}

/// Scrolls vertically to the newest item. Does nothing if the user has scrolled since that item appeared.
void StepTimelineView::scrollToNewestItem()
{
    const PlacedLaneItem* newest = nullptr;
    for (const auto& placed : placedItems())
        if (placed.shape != LaneItem::Shape::Tick && (!newest || placed.item().id > newest->item().id))
            newest = &placed;
    m_newestEvent = newest ? newest->item().id : 0;
    if (!newest || m_newestEvent == m_newestEventAtScroll)
        return;
    scrollToLine(placedItems().back().line); // keeps the receivers visible if both fit
    scrollToLine(newest->line);
}

void StepTimelineView::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_PageUp:
        return horizontalScrollBar()->triggerAction(QScrollBar::SliderPageStepSub);
    case Qt::Key_PageDown:
        return horizontalScrollBar()->triggerAction(QScrollBar::SliderPageStepAdd);
    case Qt::Key_End:
        m_newestEventAtScroll = 0;
        horizontalScrollBar()->setValue(horizontalScrollBar()->maximum());
        return scrollToNewestItem();
    default:
        LaneView::keyPressEvent(event);
    }
}

/// Scrolls vertically if some rows are out of view, and otherwise scrolls through time.
void StepTimelineView::wheelEvent(QWheelEvent* event)
{
    if (verticalScrollBar()->maximum() > 0)
        return LaneView::wheelEvent(event);
    QCoreApplication::sendEvent(horizontalScrollBar(), event);
}

} // namespace halab::app
