#include "promql/functions.h"

#include <cmath>

// How counters and gauges move within a window: rate, increase, delta, irate, idelta, resets, changes, deriv, …

namespace halab::promql {

namespace counter_family {

using Points = std::span<const model::Sample>;

double millisecondsToSeconds(std::int64_t ms) { return static_cast<double>(ms) / 1000; }

/// Go's Duration.Seconds: whole seconds and the rest apart.
double rangeSeconds(std::int64_t ms)
{
    return static_cast<double>(ms / 1000) + static_cast<double>(ms % 1000 * 1'000'000) / 1e9;
}

/// What a movement is multiplied with, so that it stands for the whole window. `first` and `change` are those of a
/// counter.
template <bool isCounter, bool perSecond>
double factorOf(const Window& window, double firstValue, double change)
{
    const auto points = window.points;
    const auto& first = points.front();
    const auto& last = points.back();
    // 1. How far the samples are from the ends of the window.
    double toStart = millisecondsToSeconds(first.t - window.start);
    const double toEnd = millisecondsToSeconds(window.end - last.t);
    const double sampled = millisecondsToSeconds(last.t - first.t);
    const double average = sampled / static_cast<double>(points.size() - 1);
    // 2. A sample that is near an end is taken to have neighbours up to it; otherwise half a step is added. 2.42 asks
    //    that of the start only after 3.
    const double threshold = average * 1.1;
    const auto extrapolation = [&](double toEndOfWindow) {
        return toEndOfWindow < threshold ? toEndOfWindow : average / 2;
    };
    if (window.semantics.limitsExtrapolationFirst)
        toStart = extrapolation(toStart);
    // 3. A counter cannot have been below zero: do not extrapolate further back than to where it was zero.
    if (isCounter && change > 0 && firstValue >= 0) {
        const double toZero = sampled * (firstValue / change);
        if (toZero < toStart)
            toStart = toZero;
    }
    double extrapolatedTo = sampled;
    extrapolatedTo += extrapolation(toStart);
    extrapolatedTo += extrapolation(toEnd);
    double factor = extrapolatedTo / sampled;
    if (perSecond)
        factor /= rangeSeconds(window.range);
    return factor;
}

/// The movement between the first and last sample, extrapolated to the window's ends.
template <bool isCounter, bool perSecond>
bool extrapolated(const Window& window, double& result)
{
    const auto points = window.points;
    if (points.size() < 2)
        return false;
    const auto& first = points.front();
    // What was measured, with counter resets undone.
    result = points.back().v - first.v;
    if (isCounter) {
        double previous = first.v;
        for (const auto& point : points.subspan(1)) {
            if (point.v < previous)
                result += previous;
            previous = point.v;
        }
    }
    result *= factorOf<isCounter, perSecond>(window, first.v, result);
    return true;
}

template <bool isRate>
bool instantValue(const Window& window, double& result)
{
    const auto points = window.points;
    if (points.size() < 2)
        return false;
    const auto& last = points[points.size() - 1];
    const auto& previous = points[points.size() - 2];
    const auto interval = last.t - previous.t;
    if (interval == 0)
        return false;
    result = isRate && last.v < previous.v ? last.v : last.v - previous.v;
    if (isRate)
        result /= millisecondsToSeconds(interval);
    return true;
}

template <class F>
double countPairs(Points points, F differs)
{
    int count = 0;
    for (std::size_t i = 1; i < points.size(); ++i)
        count += differs(points[i - 1].v, points[i].v) ? 1 : 0;
    return count;
}

bool resets(const Window& window, double& result)
{
    result = countPairs(window.points, [](double previous, double current) { return current < previous; });
    return true;
}

bool changes(const Window& window, double& result)
{
    result = countPairs(window.points, [](double previous, double current) {
        return current != previous && !(std::isnan(current) && std::isnan(previous));
    });
    return true;
}

struct Line {
    double slope = 0, intercept = 0;
};

/// Least squares; x in seconds from `origin`.
Line regression(Points points, std::int64_t origin)
{
    bool constant = true;
    KahanSum sumX;
    KahanSum sumY;
    KahanSum sumXY;
    KahanSum sumX2;
    for (const auto& point : points) {
        constant = constant && point.v == points.front().v;
        const double x = millisecondsToSeconds(point.t - origin);
        sumX.add(x);
        sumY.add(point.v);
        sumXY.add(x * point.v);
        sumX2.add(x * x);
    }
    if (constant) {
        const double nan = std::numeric_limits<double>::quiet_NaN();
        return std::isinf(points.front().v) ? Line{nan, nan} : Line{0, points.front().v};
    }
    const auto n = static_cast<double>(points.size());
    const double x = sumX.value();
    const double y = sumY.value();
    const double covariance = sumXY.value() - x * y / n;
    const double variance = sumX2.value() - x * x / n;
    const double slope = covariance / variance;
    return {slope, y / n - slope * x / n};
}

bool deriv(const Window& window, double& result)
{
    if (window.points.size() < 2)
        return false;
    result = regression(window.points, window.points.front().t).slope;
    return true;
}

bool predictLinear(const Window& window, double& result)
{
    if (window.points.size() < 2)
        return false;
    const auto line = regression(window.points, window.t);
    result = line.slope * window.numbers[0] + line.intercept;
    return true;
}

double smoothed(Points points, double smoothing, double trend)
{
    double level = points[0].v;
    double previousLevel = 0;
    double slope = points[1].v - points[0].v;
    for (std::size_t i = 1; i < points.size(); ++i) {
        if (i > 1)
            slope = trend * (level - previousLevel) + (1 - trend) * slope;
        const double scaled = smoothing * points[i].v;
        const double rest = (1 - smoothing) * (level + slope);
        previousLevel = level;
        level = scaled + rest;
    }
    return level;
}

/// A factor that is no number is let through.
Status checkFactor(double factor, const char* name, const char* shortName)
{
    if (!(factor <= 0) && !(factor >= 1))
        return {};
    const auto text = std::isfinite(factor) ? std::to_string(factor) : factor > 0 ? "+Inf" : "-Inf";
    return fail(ErrorKind::InvalidInput,
        std::string("invalid ") + name + " factor. Expected: 0 < " + shortName + " < 1, got: " + text);
}

Status checkFactors(std::span<const double> numbers)
{
    HALAB_TRY(checkFactor(numbers[0], "smoothing", "sf"));
    return checkFactor(numbers[1], "trend", "tf");
}

bool holtWinters(const Window& window, double& result)
{
    if (window.points.size() < 2)
        return false;
    result = smoothed(window.points, window.numbers[0], window.numbers[1]);
    return true;
}

} // namespace counter_family

double extrapolationOf(const Window& window, bool perSecond)
{
    return perSecond ? counter_family::factorOf<false, true>(window, 0, 0)
                     : counter_family::factorOf<false, false>(window, 0, 0);
}

std::vector<Function> counterFunctions()
{
    using namespace counter_family;
    using enum ValueType;
    return {
        {"rate", {Matrix}, 0, Vector, extrapolated<true, true>},
        {"increase", {Matrix}, 0, Vector, extrapolated<true, false>},
        {"delta", {Matrix}, 0, Vector, extrapolated<false, false>},
        {"irate", {Matrix}, 0, Vector, instantValue<true>},
        {"idelta", {Matrix}, 0, Vector, instantValue<false>},
        {"resets", {Matrix}, 0, Vector, resets},
        {"changes", {Matrix}, 0, Vector, changes},
        {"deriv", {Matrix}, 0, Vector, deriv},
        {"predict_linear", {Matrix, Scalar}, 0, Vector, predictLinear},
        {"holt_winters", {Matrix, Scalar, Scalar}, 0, Vector, {holtWinters, checkFactors}, 0, 300},
        {"double_exponential_smoothing", {Matrix, Scalar, Scalar}, 0, Vector, {holtWinters, checkFactors}, 300, 1000,
            true},
    };
}

} // namespace halab::promql
