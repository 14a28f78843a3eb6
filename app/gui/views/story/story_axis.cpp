#include "gui/views/story/story_axis.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>
#include <utility>

namespace halab::app {

namespace {

constexpr qreal knotRoom = 30; ///< Preferred pixels between two anchors in a lane.
constexpr qreal foldRoom = 92; ///< Pixels for an idle period whose middle is cut out.
constexpr qreal foldRim = 0.36; ///< Fraction of that width that stays visible on each side of the cut.
constexpr qreal beyond = 12; ///< Pixels beyond the edge at which out-of-range times are placed.

} // namespace

StoryAxis::StoryAxis(const std::vector<Knot>& all, Time from, Time until, qreal left, qreal right)
    : m_left(left)
    , m_right(right)
{
    std::vector<Knot> knots;
    std::ranges::copy_if(
        all, std::back_inserter(knots), [&](const Knot& knot) { return knot.at >= from && knot.at <= until; });
    if (knots.empty() || right <= left)
        return;
    const qreal room = right - left;
    const qreal needed = place(knots, knotRoom, 0);
    if (needed >= room) { // too wide: compress everything
        place(knots, knotRoom, 0);
        for (auto& point : m_points)
            point.x *= room / needed;
    } else {
        // Bisect for the largest scale at which the last anchor is still visible.
        qreal low = 0, high = room * 1000;
        for (int i = 0; i < 60; ++i) {
            const qreal middle = (low + high) / 2;
            (place(knots, knotRoom, middle) <= room ? low : high) = middle;
        }
        place(knots, knotRoom, low);
    }
    for (auto& point : m_points)
        point.x += left;
    fold();
}

/// Cuts the middle out of each long idle period, keeping half a second at each end.
void StoryAxis::fold()
{
    static constexpr Duration rim = std::chrono::milliseconds{500};
    std::vector<Point> points;
    for (const auto& point : m_points) {
        if (!points.empty() && point.at - points.back().at > quietMax) {
            const auto before = points.back();
            const qreal rimWidth = (point.x - before.x) * foldRim;
            points.push_back({.at = before.at + rim, .x = before.x + rimWidth});
            points.push_back({.at = point.at - rim, .x = point.x - rimWidth});
            m_folds.push_back(
                {.left = before.x + rimWidth, .right = point.x - rimWidth, .span = point.at - before.at - 2 * rim});
        }
        points.push_back(point);
    }
    m_points = std::move(points);
}

qreal StoryAxis::place(const std::vector<Knot>& knots, qreal apart, qreal aSecond)
{
    m_points.clear();
    std::map<int, qreal> last;
    for (auto knot = knots.begin(); knot != knots.end();) {
        const auto next = std::find_if(knot, knots.end(), [&](const Knot& other) { return other.at != knot->at; });
        qreal x = 0;
        if (!m_points.empty()) {
            const auto gap = knot->at - m_points.back().at;
            x = m_points.back().x + (gap > quietMax ? foldRoom : seconds(gap) * aSecond);
        }
        for (auto one = knot; one != next; ++one)
            if (const auto found = last.find(one->lane); found != last.end())
                x = std::max(x, found->second + apart);
        for (; knot != next; ++knot)
            last[knot->lane] = x;
        m_points.push_back({.at = std::prev(next)->at, .x = x});
    }
    return m_points.back().x;
}

qreal StoryAxis::xOf(Time at) const
{
    if (m_points.empty())
        return m_left;
    if (at < m_points.front().at)
        return m_left - beyond;
    if (at > m_points.back().at)
        return m_right + beyond;
    const auto after = std::ranges::lower_bound(m_points, at, {}, &Point::at);
    if (after->at == at)
        return after->x;
    const auto before = std::prev(after);
    return before->x + (after->x - before->x) * seconds(at - before->at) / seconds(after->at - before->at);
}

Time StoryAxis::timeAt(qreal x) const
{
    if (m_points.empty())
        return zeroTime;
    const auto after = std::ranges::lower_bound(m_points, x, {}, &Point::x);
    if (after == m_points.begin())
        return m_points.front().at;
    if (after == m_points.end())
        return m_points.back().at;
    const auto before = std::prev(after);
    const double share = (x - before->x) / (after->x - before->x);
    return before->at + Duration(Duration::rep(double((after->at - before->at).count()) * share));
}

} // namespace halab::app
