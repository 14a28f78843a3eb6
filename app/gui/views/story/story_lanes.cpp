#include "gui/views/story/story_lanes.h"

#include "base/human_duration.h"
#include "explain/words.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"

#include <QFontMetricsF>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <tuple>

namespace halab::app {

namespace {

constexpr qreal dragMin = 6; ///< In pixels. A shorter movement counts as a click.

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
        arrange();
        updateGeometry();
    });
}

void StoryLanes::show(const explain::Story& story, const std::vector<std::string>& members)
{
    m_story = story;
    m_picture = StoryPicture(story, members);
    m_chosen = -1;
    const auto& knots = m_picture.knots();
    m_first = knots.empty() ? zeroTime : knots.front().at;
    m_last = knots.empty() ? zeroTime : knots.back().at;
    m_before.clear();
    m_from = m_first;
    m_until = m_last;
    arrange();
    updateGeometry();
}

void StoryLanes::choose(int moment)
{
    if (moment == m_chosen || moment >= int(m_story.moments.size()))
        return;
    m_chosen = moment;
    if (moment >= 0) {
        const auto at = m_story.moments[std::size_t(moment)].at;
        if (at < m_from || at > m_until)
            zoomOut();
    }
    update();
}

void StoryLanes::setShown(bool observed, bool concluded)
{
    m_showsObserved = observed;
    m_showsConcluded = concluded;
    update();
}

void StoryLanes::zoomTo(Time from, Time until)
{
    const auto& knots = m_picture.knots();
    const auto inView =
        std::ranges::count_if(knots, [&](const StoryAxis::Knot& knot) { return knot.at >= from && knot.at <= until; });
    if (inView < 2)
        return; // too few anchors to span an axis
    m_before.emplace_back(m_from, m_until);
    m_from = std::max(from, m_first);
    m_until = std::min(until, m_last);
    arrange();
}

void StoryLanes::zoomOut()
{
    m_before.clear();
    m_from = m_first;
    m_until = m_last;
    arrange();
}

/// Zooms in to half the width around the selected mark or the centre, or zooms out to the previous range.
void StoryLanes::zoomAround(bool closer)
{
    const auto& axis = m_picture.axis();
    const qreal width = m_sizes.right - m_sizes.left;
    const qreal middle = m_chosen < 0 ? m_sizes.left + width / 2 : axis.xOf(m_story.moments[std::size_t(m_chosen)].at);
    if (closer) {
        const qreal from = std::clamp(middle - width / 4, m_sizes.left, m_sizes.right - width / 2);
        return zoomTo(axis.timeAt(from), axis.timeAt(from + width / 2));
    }
    if (m_before.empty())
        return zoomOut();
    std::tie(m_from, m_until) = m_before.back();
    m_before.pop_back();
    arrange();
}

void StoryLanes::arrange()
{
    const qreal letter = Theme::letter();
    m_sizes.font = Theme::font(0.9, QFont::DemiBold);
    const QFontMetricsF names(Theme::font(0.95, QFont::DemiBold));
    qreal widest = 0;
    for (const auto& lane : m_picture.lanes())
        widest = std::max(widest, names.horizontalAdvance(shownLine(lane.name)));
    constexpr qreal nameShare = 0.24;
    m_sizes.left = std::min(widest, width() * nameShare) + letter * 4.5;
    m_sizes.right = std::max(width() - letter * 3, m_sizes.left + letter);
    m_sizes.top = letter * 2.4;
    m_sizes.bar = letter * 1.7;
    m_sizes.mark = letter * 1.35;
    const bool isLow = window()->height() < letter * 58;
    m_sizes.pitch = letter * (isLow ? 5.4 : 6.8);
    m_picture.arrange(m_sizes, m_from, m_until);
    update();
}

QSize StoryLanes::sizeHint() const { return {600, int(std::ceil(m_picture.height(m_sizes)))}; }
QSize StoryLanes::minimumSizeHint() const { return {200, sizeHint().height()}; }

void StoryLanes::resizeEvent(QResizeEvent*)
{
    const auto before = m_sizes.pitch;
    arrange();
    if (m_sizes.pitch != before)
        updateGeometry();
}

const RunMarkPlace* StoryLanes::markAt(const QPointF& position) const
{
    const RunMarkPlace* nearest = nullptr;
    qreal distance = m_sizes.mark;
    for (const auto& mark : m_picture.marks()) {
        const qreal away = QLineF(position, mark.at).length();
        if (away <= distance && isShown(m_story.moments[std::size_t(mark.moment)].isObserved)) {
            nearest = &mark;
            distance = away;
        }
    }
    return nearest;
}

/// Returns the moment's exact time, its description and its offset from the selected mark.
QString StoryLanes::tipOf(int moment) const
{
    const auto& one = m_story.moments[std::size_t(moment)];
    const auto clock = QString::fromStdString(explain::clockWords(one.at));
    auto text = QStringLiteral("%1  %2: %3").arg(clock, shownLine(one.member), shownText(one.what));
    if (m_chosen < 0 || m_chosen == moment)
        return text;
    const auto span = one.at - m_story.moments[std::size_t(m_chosen)].at;
    const auto words = QString::fromStdString(formatHumanDuration(std::chrono::abs(span)));
    return text + u'\n' +
        (span < Duration{} ? tr("%1 before the selected mark") : tr("%1 after the selected mark")).arg(words);
}

bool StoryLanes::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    if (const auto* mark = markAt(help->pos())) {
        QToolTip::showText(help->globalPos(), tipOf(mark->moment), this);
        return true;
    }
    for (const auto& bar : m_picture.bars()) {
        if (!bar.box.contains(help->pos()))
            continue;
        QToolTip::showText(help->globalPos(), m_picture.stretches()[std::size_t(bar.stretch)].text, this);
        return true;
    }
    QToolTip::hideText();
    return true;
}

void StoryLanes::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return QWidget::mousePressEvent(event);
    m_dragFrom = m_dragTo = event->position().x();
}

void StoryLanes::mouseMoveEvent(QMouseEvent* event)
{
    if (!m_dragFrom)
        return;
    m_dragTo = event->position().x();
    update();
}

void StoryLanes::mouseReleaseEvent(QMouseEvent* event)
{
    if (!m_dragFrom || event->button() != Qt::LeftButton)
        return;
    const qreal from = std::min(*m_dragFrom, m_dragTo), until = std::max(*m_dragFrom, m_dragTo);
    m_dragFrom.reset();
    if (until - from > dragMin) {
        zoomTo(m_picture.axis().timeAt(from), m_picture.axis().timeAt(until));
    } else if (const auto* mark = markAt(event->position())) {
        choose(mark->moment);
        Q_EMIT chosenChanged(m_chosen);
    }
    update();
}

void StoryLanes::mouseDoubleClickEvent(QMouseEvent*) { zoomOut(); }

/// Selects the next or previous mark that isn't filtered out.
void StoryLanes::step(int by)
{
    for (int i = m_chosen < 0 && by < 0 ? int(m_story.moments.size()) - 1 : m_chosen + by;
         i >= 0 && i < int(m_story.moments.size()); i += by) {
        if (!isShown(m_story.moments[std::size_t(i)].isObserved))
            continue;
        choose(i);
        return Q_EMIT chosenChanged(i);
    }
}

void StoryLanes::keyPressEvent(QKeyEvent* event)
{
    if (event->matches(QKeySequence::Copy))
        return Q_EMIT copyWanted();
    switch (event->key()) {
    case Qt::Key_Left:
        return step(-1);
    case Qt::Key_Right:
        return step(1);
    case Qt::Key_Home:
        m_chosen = -1;
        return step(1);
    case Qt::Key_End:
        m_chosen = -1;
        return step(-1);
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        return zoomAround(true);
    case Qt::Key_Minus:
        return zoomAround(false);
    default:
        QWidget::keyPressEvent(event);
    }
}

} // namespace halab::app
