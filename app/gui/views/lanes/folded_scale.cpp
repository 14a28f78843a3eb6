#include "gui/views/lanes/folded_scale.h"

#include <algorithm>
#include <map>
#include <set>

namespace halab::app {

namespace {

/// The longest period without events that the axis shows in full.
constexpr Duration idleDurationMax = std::chrono::seconds{3};
constexpr qreal foldedPeriodWidth = 92, foldWidth = 26; // in pixels

using RowsByTime = std::map<Time, std::set<std::size_t>>;

/// Assigns an x coordinate to each time in `events`, starting at 0.
std::vector<TimeScale::Point> spreadEventTimes(const RowsByTime& events, qreal spacing, qreal pixelsPerSecond)
{
    std::vector<TimeScale::Point> points;
    std::map<std::size_t, qreal> nextFreeX;
    for (const auto& [at, rows] : events) {
        qreal x = 0;
        if (!points.empty()) {
            const auto gap = at - points.back().at;
            x = points.back().x + (gap > idleDurationMax ? foldedPeriodWidth : seconds(gap) * pixelsPerSecond);
        }
        for (const auto row : rows)
            x = std::max(x, nextFreeX[row]);
        for (const auto row : rows)
            nextFreeX[row] = x + spacing;
        points.push_back({.at = at, .x = x});
    }
    return points;
}

} // namespace

TimeScale makeFoldedScale(const Lanes& lanes, qreal left, qreal right, qreal spacing)
{
    RowsByTime events;
    for (std::size_t row = 0; row < lanes.rows.size(); ++row)
        for (const auto& item : lanes.rows[row].items)
            for (const Time at : {item.from, item.to})
                if (at >= lanes.from && at <= lanes.to)
                    events[at].insert(row);
    TimeScale out{.from = lanes.from, .to = lanes.to, .left = left, .right = right};
    if (events.empty())
        return out;

    // Bisect for the largest scale at which the last event is still visible.
    qreal low = 0, high = right - left;
    for (int i = 0; i < 20; ++i) {
        const qreal middle = (low + high) / 2;
        (spreadEventTimes(events, spacing, middle).back().x <= right - left ? low : high) = middle;
    }
    const auto points = spreadEventTimes(events, spacing, low);
    for (auto point : points) {
        point.x = left + point.x * (right - left) / std::max(1.0, points.back().x);
        if (!out.points.empty() && point.at - out.points.back().at > idleDurationMax) {
            const qreal width = std::min(foldWidth, (point.x - out.points.back().x) / 3);
            out.folds.push_back({.left = point.x - 1.5 * width,
                .right = point.x - 0.5 * width,
                .omittedDuration = point.at - out.points.back().at});
        }
        out.points.push_back(point);
    }
    return out;
}

} // namespace halab::app
