#include "gui/views/story/story_axis.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>
#include <utility>

namespace halab::app {

namespace {

/// Preferred distance in pixels between two consecutive points in time (StoryAxis::Anchor) in a lane.
constexpr qreal anchorSpacing = 30;
/// The width in pixels of a long idle period on the time axis, after its middle has been cut out.
constexpr qreal foldedPeriodWidth = 92;
/// The time axis shortens a long idle period by cutting out its middle. This is the width of each of the two remaining
/// ends, as a fraction of foldedPeriodWidth.
constexpr qreal foldEdgeFraction = 0.36;
/// A time outside the axis range is drawn this many pixels beyond the end of the axis.
constexpr qreal outOfRangeOffset = 12;

} // namespace

StoryAxis::StoryAxis(const std::vector<Anchor>& allAnchors, Time from, Time until, qreal left, qreal right)
    : m_left(left)
    , m_right(right)
{
    std::vector<Anchor> anchors;
    std::ranges::copy_if(allAnchors, std::back_inserter(anchors),
        [&](const Anchor& anchor) { return anchor.at >= from && anchor.at <= until; });
    if (anchors.empty() || right <= left)
        return;
    const qreal availableWidth = right - left;
    const qreal needed = placeAnchors(anchors, anchorSpacing, 0);
    if (needed >= availableWidth) { // too wide: compress everything
        placeAnchors(anchors, anchorSpacing, 0);
        for (auto& point : m_points)
            point.x *= availableWidth / needed;
    } else {
        // Bisect for the largest scale at which the last anchor is still visible.
        qreal low = 0, high = availableWidth * 1000;
        for (int i = 0; i < 60; ++i) {
            const qreal middle = (low + high) / 2;
            (placeAnchors(anchors, anchorSpacing, middle) <= availableWidth ? low : high) = middle;
        }
        placeAnchors(anchors, anchorSpacing, low);
    }
    for (auto& point : m_points)
        point.x += left;
    foldIdlePeriods();
}

/// Cuts the middle out of each long idle period, keeping half a second at each end.
void StoryAxis::foldIdlePeriods()
{
    static constexpr Duration edgeDuration = std::chrono::milliseconds{500};
    std::vector<Point> points;
    for (const auto& point : m_points) {
        if (!points.empty() && point.at - points.back().at > idleDurationMax) {
            const auto before = points.back();
            const qreal edgeWidth = (point.x - before.x) * foldEdgeFraction;
            points.push_back({.at = before.at + edgeDuration, .x = before.x + edgeWidth});
            points.push_back({.at = point.at - edgeDuration, .x = point.x - edgeWidth});
            m_folds.push_back({.left = before.x + edgeWidth,
                .right = point.x - edgeWidth,
                .omittedDuration = point.at - before.at - 2 * edgeDuration});
        }
        points.push_back(point);
    }
    m_points = std::move(points);
}

qreal StoryAxis::placeAnchors(const std::vector<Anchor>& anchors, qreal spacing, qreal pixelsPerSecond)
{
    m_points.clear();
    std::map<int, qreal> lastXByLane;
    for (auto anchor = anchors.begin(); anchor != anchors.end();) {
        const auto next =
            std::find_if(anchor, anchors.end(), [&](const Anchor& other) { return other.at != anchor->at; });
        qreal x = 0;
        if (!m_points.empty()) {
            const auto gap = anchor->at - m_points.back().at;
            x = m_points.back().x + (gap > idleDurationMax ? foldedPeriodWidth : seconds(gap) * pixelsPerSecond);
        }
        for (auto it = anchor; it != next; ++it)
            if (const auto found = lastXByLane.find(it->lane); found != lastXByLane.end())
                x = std::max(x, found->second + spacing);
        for (; anchor != next; ++anchor)
            lastXByLane[anchor->lane] = x;
        m_points.push_back({.at = std::prev(next)->at, .x = x});
    }
    return m_points.back().x;
}

qreal StoryAxis::xOf(Time at) const
{
    if (m_points.empty())
        return m_left;
    if (at < m_points.front().at)
        return m_left - outOfRangeOffset;
    if (at > m_points.back().at)
        return m_right + outOfRangeOffset;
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
    const double fraction = (x - before->x) / (after->x - before->x);
    return before->at + Duration(Duration::rep(double((after->at - before->at).count()) * fraction));
}

} // namespace halab::app
