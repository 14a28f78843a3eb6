#include "gui/views/story/story_lanes.h"

#include "base/human_duration.h"
#include "explain/formatting.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"

#include <QFontMetricsF>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <tuple>

namespace halab::app {

namespace {

/// The minimum mouse drag, in pixels, that zooms the timeline. A shorter movement counts as a click.
constexpr qreal zoomDragThreshold = 6;

} // namespace

StoryLanes::StoryLanes(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("storyLanes"));
    setAccessibleName(tr("Time line"));
    setAccessibleDescription(tr("The table below shows the same data"));
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(&Theme::instance(), &Theme::changed, this, [this] {
        updateLayout();
        updateGeometry();
    });
}

void StoryLanes::setStory(const explain::NotificationStory& story, const std::vector<std::string>& members)
{
    m_story = story;
    m_diagram = StoryDiagram(story, members);
    m_selectedMoment = -1;
    const auto& anchors = m_diagram.anchors();
    m_storyStart = anchors.empty() ? zeroTime : anchors.front().at;
    m_storyEnd = anchors.empty() ? zeroTime : anchors.back().at;
    m_zoomHistory.clear();
    m_visibleFrom = m_storyStart;
    m_visibleUntil = m_storyEnd;
    updateLayout();
    updateGeometry();
}

void StoryLanes::selectMoment(int moment)
{
    if (moment == m_selectedMoment || moment >= int(m_story.timeline.size()))
        return;
    m_selectedMoment = moment;
    if (moment >= 0) {
        const auto at = m_story.timeline[std::size_t(moment)].at;
        if (at < m_visibleFrom || at > m_visibleUntil)
            resetZoom();
    }
    update();
}

void StoryLanes::setVisibleKinds(bool observed, bool concluded)
{
    m_showsObserved = observed;
    m_showsConcluded = concluded;
    update();
}

void StoryLanes::zoomTo(Time from, Time until)
{
    const auto& anchors = m_diagram.anchors();
    const auto visibleCount = std::ranges::count_if(
        anchors, [&](const StoryAxis::Anchor& anchor) { return anchor.at >= from && anchor.at <= until; });
    if (visibleCount < 2)
        return; // too few anchors to span an axis
    m_zoomHistory.emplace_back(m_visibleFrom, m_visibleUntil);
    m_visibleFrom = std::max(from, m_storyStart);
    m_visibleUntil = std::min(until, m_storyEnd);
    updateLayout();
}

void StoryLanes::resetZoom()
{
    m_zoomHistory.clear();
    m_visibleFrom = m_storyStart;
    m_visibleUntil = m_storyEnd;
    updateLayout();
}

/// Zooms in to half the width around the selected mark or the centre, or zooms out to the previous range.
void StoryLanes::zoomOneStep(bool zoomIn)
{
    const auto& axis = m_diagram.axis();
    const qreal width = m_sizes.right - m_sizes.left;
    const qreal middle =
        m_selectedMoment < 0 ? m_sizes.left + width / 2 : axis.xOf(m_story.timeline[std::size_t(m_selectedMoment)].at);
    if (zoomIn) {
        const qreal from = std::clamp(middle - width / 4, m_sizes.left, m_sizes.right - width / 2);
        return zoomTo(axis.timeAt(from), axis.timeAt(from + width / 2));
    }
    if (m_zoomHistory.empty())
        return resetZoom();
    std::tie(m_visibleFrom, m_visibleUntil) = m_zoomHistory.back();
    m_zoomHistory.pop_back();
    updateLayout();
}

void StoryLanes::updateLayout()
{
    const qreal fontHeight = Theme::letter();
    m_sizes.font = Theme::font(0.9, QFont::DemiBold);
    const QFontMetricsF nameMetrics(Theme::font(0.95, QFont::DemiBold));
    qreal widest = 0;
    for (const auto& lane : m_diagram.lanes())
        widest = std::max(widest, nameMetrics.horizontalAdvance(sanitizeLine(lane.name)));
    constexpr qreal nameWidthFractionMax = 0.24;
    m_sizes.left = std::min(widest, width() * nameWidthFractionMax) + fontHeight * 4.5;
    m_sizes.right = std::max(width() - fontHeight * 3, m_sizes.left + fontHeight);
    m_sizes.rulerHeight = fontHeight * 2.4;
    m_sizes.barHeight = fontHeight * 1.7;
    m_sizes.markSize = fontHeight * 1.35;
    const bool isShortWindow = window()->height() < fontHeight * 58;
    m_sizes.lanePitch = fontHeight * (isShortWindow ? 5.4 : 6.8);
    m_diagram.layOut(m_sizes, m_visibleFrom, m_visibleUntil);
    update();
}

QSize StoryLanes::sizeHint() const { return {600, int(std::ceil(m_diagram.height(m_sizes)))}; }
QSize StoryLanes::minimumSizeHint() const { return {200, sizeHint().height()}; }

void StoryLanes::resizeEvent(QResizeEvent*)
{
    const auto previousPitch = m_sizes.lanePitch;
    updateLayout();
    if (m_sizes.lanePitch != previousPitch)
        updateGeometry();
}

const PlacedStoryMark* StoryLanes::markAt(const QPointF& position) const
{
    const PlacedStoryMark* nearest = nullptr;
    qreal distance = m_sizes.markSize;
    for (const auto& mark : m_diagram.marks()) {
        const qreal markDistance = QLineF(position, mark.at).length();
        if (markDistance <= distance && isKindVisible(m_story.timeline[std::size_t(mark.momentIndex)].isObserved)) {
            nearest = &mark;
            distance = markDistance;
        }
    }
    return nearest;
}

/// Returns the tooltip of the timeline entry with the index `moment`. It gives the entry's exact time, its description,
/// and how long before or after the selected entry it occurred.
QString StoryLanes::toolTipOf(int moment) const
{
    const auto& hovered = m_story.timeline[std::size_t(moment)];
    const auto clock = QString::fromStdString(explain::formatTimeOfDay(hovered.at));
    auto text =
        QStringLiteral("%1  %2: %3").arg(clock, sanitizeLine(hovered.member), sanitizeText(hovered.description));
    if (m_selectedMoment < 0 || m_selectedMoment == moment)
        return text;
    const auto offset = hovered.at - m_story.timeline[std::size_t(m_selectedMoment)].at;
    const auto offsetText = QString::fromStdString(formatHumanDuration(std::chrono::abs(offset)));
    return text + u'\n' +
        (offset < Duration{} ? tr("%1 before the selected mark") : tr("%1 after the selected mark")).arg(offsetText);
}

bool StoryLanes::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    if (const auto* mark = markAt(help->pos())) {
        QToolTip::showText(help->globalPos(), toolTipOf(mark->momentIndex), this);
        return true;
    }
    for (const auto& bar : m_diagram.bars()) {
        if (!bar.box.contains(help->pos()))
            continue;
        QToolTip::showText(help->globalPos(), m_diagram.activities()[std::size_t(bar.activityIndex)].text, this);
        return true;
    }
    QToolTip::hideText();
    return true;
}

void StoryLanes::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return QWidget::mousePressEvent(event);
    m_dragStartX = m_dragEndX = event->position().x();
}

void StoryLanes::mouseMoveEvent(QMouseEvent* event)
{
    if (!m_dragStartX)
        return;
    m_dragEndX = event->position().x();
    update();
}

void StoryLanes::mouseReleaseEvent(QMouseEvent* event)
{
    if (!m_dragStartX || event->button() != Qt::LeftButton)
        return;
    const qreal from = std::min(*m_dragStartX, m_dragEndX), until = std::max(*m_dragStartX, m_dragEndX);
    m_dragStartX.reset();
    if (until - from > zoomDragThreshold) {
        zoomTo(m_diagram.axis().timeAt(from), m_diagram.axis().timeAt(until));
    } else if (const auto* mark = markAt(event->position())) {
        selectMoment(mark->momentIndex);
        Q_EMIT selectedMomentChanged(m_selectedMoment);
    }
    update();
}

void StoryLanes::mouseDoubleClickEvent(QMouseEvent*) { resetZoom(); }

/// Selects the next (`direction` = 1) or previous (-1) timeline event, skipping events that are filtered out.
void StoryLanes::moveSelection(int direction)
{
    for (int i = m_selectedMoment < 0 && direction < 0 ? int(m_story.timeline.size()) - 1
                                                       : m_selectedMoment + direction;
         i >= 0 && i < int(m_story.timeline.size()); i += direction) {
        if (!isKindVisible(m_story.timeline[std::size_t(i)].isObserved))
            continue;
        selectMoment(i);
        return Q_EMIT selectedMomentChanged(i);
    }
}

void StoryLanes::keyPressEvent(QKeyEvent* event)
{
    if (event->matches(QKeySequence::Copy))
        return Q_EMIT copyRequested();
    switch (event->key()) {
    case Qt::Key_Left:
        return moveSelection(-1);
    case Qt::Key_Right:
        return moveSelection(1);
    case Qt::Key_Home:
        m_selectedMoment = -1;
        return moveSelection(1);
    case Qt::Key_End:
        m_selectedMoment = -1;
        return moveSelection(-1);
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        return zoomOneStep(true);
    case Qt::Key_Minus:
        return zoomOneStep(false);
    default:
        QWidget::keyPressEvent(event);
    }
}

} // namespace halab::app
