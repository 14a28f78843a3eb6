#include "gui/views/story/story_lanes.h"

#include "common/lab_time.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/story/explanation_rows.h"

#include <QApplication>
#include <QKeyEvent>

#include <algorithm>

namespace halab::app {

StoryLanes::StoryLanes(QWidget* parent)
    : LaneView(parent)
    , m_zoomBand(new QRubberBand(QRubberBand::Rectangle, viewport()))
{
    setObjectName(QStringLiteral("storyLanes"));
    setAccessibleName(tr("Timeline"));
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff); // the page scrolls instead
    connect(this, &LaneView::itemSelected, this, [this] { Q_EMIT selectedMomentChanged(selectedMoment()); });
    connect(this, &LaneView::laidOut, this,
        [this] { setFixedHeight(int(sizes().axisHeight + laneLayout().lineCount * sizes().lineHeightMax)); });
}

void StoryLanes::setStory(
    const explain::NotificationStory& story, const std::vector<std::string>& members, Time labStart)
{
    m_timeline = story.timeline;
    const Time start = m_timeline.empty() ? zeroTime : m_timeline.front().at;
    m_allLanes = {.labStart = labStart, .from = start, .to = start, .isFolded = true};
    if (!m_timeline.empty())
        m_allLanes.rows = makeExplanationRows(story, members);
    for (const auto& lane : m_allLanes.rows)
        for (const auto& item : lane.items) {
            m_allLanes.from = std::min(m_allLanes.from, item.from);
            m_allLanes.to = std::max({m_allLanes.to, item.from, item.to});
        }
    setSelectedId(0);
    resetZoom();
}

void StoryLanes::loadRows()
{
    auto shown = m_allLanes;
    if (isZoomed())
        std::tie(shown.from, shown.to) = m_zoomedRanges.back();
    for (auto& lane : shown.rows)
        std::erase_if(lane.items, [this](const LaneItem& item) {
            return item.style == LaneItem::Style::Dashed ? !m_showsConcluded : !m_showsObserved;
        });
    setLanes(std::move(shown));
}

void StoryLanes::selectMoment(int moment)
{
    setSelectedId(moment >= 0 && moment < int(m_timeline.size()) ? quint64(moment) + 1 : 0);
    if (selectedId() != 0 && !findItem(selectedId()))
        resetZoom();
}

void StoryLanes::setVisibleKinds(bool observed, bool concluded)
{
    m_showsObserved = observed;
    m_showsConcluded = concluded;
    loadRows();
}

/// Zooms to the time between two x coordinates, unless that holds too few events to span an axis.
void StoryLanes::zoomTo(qreal left, qreal right)
{
    const auto isInside = [&](const TimeScale::Point& point) { return point.x >= left && point.x <= right; };
    if (std::ranges::count_if(scale().points, isInside) < 2)
        return;
    m_zoomedRanges.emplace_back(scale().timeAt(left), scale().timeAt(right));
    loadRows();
}

void StoryLanes::resetZoom()
{
    m_zoomedRanges.clear();
    loadRows();
}

QString StoryLanes::describe(const LaneItem& item, const Lane& lane) const
{
    if (item.id == 0)
        return LaneView::describe(item, lane);
    auto text =
        LaneView::describe({.from = item.from, .labels = {sanitizeLine(m_timeline[item.id - 1].description)}}, lane);
    if (selectedId() == 0 || selectedId() == item.id)
        return text;
    const auto offset = item.from - m_timeline[selectedId() - 1].at;
    return text + u'\n' +
        (offset < Duration{} ? tr("%1 before the selected mark") : tr("%1 after the selected mark"))
            .arg(distanceText(std::chrono::abs(offset)));
}

void StoryLanes::mousePressEvent(QMouseEvent* event)
{
    m_dragStartX = event->pos().x();
    LaneView::mousePressEvent(event);
}

void StoryLanes::mouseMoveEvent(QMouseEvent* event)
{
    m_zoomBand->setGeometry(QRect(QPoint(m_dragStartX, 0), QPoint(event->pos().x(), height())).normalized());
    m_zoomBand->setVisible(
        event->buttons().testFlag(Qt::LeftButton) && m_zoomBand->width() > QApplication::startDragDistance());
}

void StoryLanes::mouseReleaseEvent(QMouseEvent* /*event*/)
{
    if (!m_zoomBand->isHidden())
        zoomTo(m_zoomBand->geometry().left(), m_zoomBand->geometry().right());
    m_zoomBand->hide();
}

void StoryLanes::mouseDoubleClickEvent(QMouseEvent* /*event*/) { resetZoom(); }

/// Selects the first event that is not filtered out, searching from the index `moment` in `direction`.
void StoryLanes::selectFirstVisible(int moment, int direction)
{
    for (; moment >= 0 && moment < int(m_timeline.size()); moment += direction) {
        if (m_timeline[std::size_t(moment)].isObserved ? m_showsObserved : m_showsConcluded) {
            selectMoment(moment);
            return Q_EMIT selectedMomentChanged(moment);
        }
    }
}

void StoryLanes::keyPressEvent(QKeyEvent* event)
{
    if (event->matches(QKeySequence::Copy))
        return Q_EMIT copyRequested();
    const int last = int(m_timeline.size()) - 1;
    switch (event->key()) {
    case Qt::Key_Left:
        return selectFirstVisible(selectedId() == 0 ? last : selectedMoment() - 1, -1);
    case Qt::Key_Right:
        return selectFirstVisible(selectedMoment() + 1, 1);
    case Qt::Key_Home:
        return selectFirstVisible(0, 1);
    case Qt::Key_End:
        return selectFirstVisible(last, -1);
    case Qt::Key_Plus:
    case Qt::Key_Equal: { // to half the width, around the selection
        const auto* selected = findItem(selectedId());
        const qreal half = (scale().right - scale().left) / 2;
        const qreal left =
            scale().left + std::clamp((selected ? selected->box.left() - scale().left : half) - half / 2, 0.0, half);
        return zoomTo(left - 1, left + half + 1);
    }
    case Qt::Key_Minus:
        if (isZoomed())
            m_zoomedRanges.pop_back();
        return loadRows();
    default:
        LaneView::keyPressEvent(event);
    }
}

} // namespace halab::app
