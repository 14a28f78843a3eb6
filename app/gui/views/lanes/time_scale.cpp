#include "gui/views/lanes/time_scale.h"

#include "base/clock_text.h"
#include "common/lab_time.h"
#include "explain/formatting.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace halab::app {

namespace {

constexpr std::array rulerSteps{0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 15.0, 30.0,
    60.0, 120.0, 300.0, 600.0, 1800.0, 3600.0, 7200.0};

/// Returns the smallest round interval, in seconds, that puts ticks at least `distance` pixels apart. The result is at
/// most two hours.
double rulerStep(double secondsPerPixel, double distance)
{
    const auto* found = std::ranges::lower_bound(rulerSteps, secondsPerPixel * distance);
    return found == rulerSteps.end() ? rulerSteps.back() : *found;
}

/// Returns the largest round interval that does not exceed `limit`, in seconds. The result is at least a millisecond.
double rulerStepAtMost(double limit)
{
    const auto* found = std::ranges::upper_bound(rulerSteps, limit);
    return found == rulerSteps.begin() ? rulerSteps.front() : *std::prev(found);
}

QString rulerText(double elapsedSeconds, double step)
{
    const int decimals = step >= 1 ? 0 : step >= 0.1 ? 1 : step >= 0.01 ? 2 : 3;
    return QString::fromStdString(
        formatRoundedClock(std::chrono::duration<double>(elapsedSeconds), {.decimals = decimals}));
}

} // namespace

qreal TimeScale::xOf(Time at) const
{
    if (points.empty())
        return left + seconds(at - from) / std::max(1e-9, seconds(to - from)) * (right - left);
    const auto after = std::ranges::lower_bound(points, at, {}, &Point::at);
    if (after == points.begin() || after == points.end())
        return after == points.begin() ? left : right;
    const auto before = std::prev(after);
    return before->x + (after->x - before->x) * seconds(at - before->at) / seconds(after->at - before->at);
}

Time TimeScale::timeAt(qreal x) const
{
    const auto interpolate = [x](const Point& a, const Point& b) {
        return a.at + Duration(Duration::rep(double((b.at - a.at).count()) * (x - a.x) / std::max(1.0, b.x - a.x)));
    };
    if (points.empty())
        return interpolate({from, left}, {to, right});
    const auto after = std::ranges::lower_bound(points, x, {}, &Point::x);
    if (after == points.begin() || after == points.end())
        return after == points.begin() ? from : to;
    return interpolate(*std::prev(after), *after);
}

QString laneTimeText(Time at, Time labStart)
{
    return isZero(labStart) ? QString::fromStdString(explain::formatTimeOfDay(at)).chopped(2) : labTime(at, labStart);
}

std::vector<RulerMark> computeRulerMarks(const TimeScale& scale, Time start, qreal distance)
{
    std::vector<RulerMark> out;
    for (const auto& point : scale.points) {
        const auto text = laneTimeText(point.at, start);
        if (out.empty() || (point.x - out.back().x >= distance && text != out.back().text))
            out.push_back({.x = point.x, .text = text});
    }
    if (!scale.points.empty() || isZero(start))
        return out;
    const double length = seconds(scale.to - scale.from);
    const double step = std::min(rulerStep(length / (scale.right - scale.left), distance), rulerStepAtMost(length / 2));
    const auto first = std::lround(std::ceil(std::max(0.0, seconds(scale.from - start)) / step - 1e-6));
    const auto last = std::lround(std::floor(seconds(scale.to - start) / step));

    for (auto i = first; i <= last; ++i) {
        const double at = double(i) * step;
        out.push_back({.x = scale.xOf(start + Duration(Duration::rep(at * 1e9))), .text = rulerText(at, step)});
    }
    return out;
}

} // namespace halab::app
