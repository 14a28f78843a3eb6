#include "promql/functions.h"

#include <cmath>
#include <functional>

// One number from all samples of a window: …_over_time.

namespace halab::promql {

namespace over_time_family {

using Points = std::span<const model::Sample>;

template <double (*aggregate)(Points)>
bool overTime(const Window& window, double& result)
{
    result = aggregate(window.points);
    return true;
}

/// As 2.42 takes it, built up step by step.
double incrementalMean(Points points)
{
    KahanSum mean;
    double count = 0;
    for (const auto& point : points) {
        ++count;
        if (std::isinf(mean.sum)) {
            // An infinite mean stays as it is, unless the other infinity or NaN comes.
            if (std::isinf(point.v) ? (mean.sum > 0) == (point.v > 0) : !std::isnan(point.v))
                continue;
        }
        mean.add(point.v / count - mean.sum / count);
    }
    return mean.guarded();
}

bool average(const Window& window, double& result)
{
    if (!window.semantics.usesKahanSummation) {
        result = incrementalMean(window.points);
        return true;
    }
    CompensatedMean mean;
    for (const auto& point : window.points)
        mean.add(point.v);
    result = mean.mean();
    return true;
}

double sum(Points points)
{
    KahanSum total;
    for (const auto& point : points)
        total.add(point.v);
    return total.guarded();
}

double count(Points points) { return static_cast<double>(points.size()); }
double first(Points points) { return points.front().v; }
double last(Points points) { return points.back().v; }
double present(Points) { return 1; }

double maximum(Points points)
{
    double result = points.front().v;
    for (const auto& point : points)
        if (point.v > result || std::isnan(result))
            result = point.v;
    return result;
}

double minimum(Points points)
{
    double result = points.front().v;
    for (const auto& point : points)
        if (point.v < result || std::isnan(result))
            result = point.v;
    return result;
}

double variance(Points points, bool holdsInfinities)
{
    const auto add = holdsInfinities ? &KahanSum::addHolding : &KahanSum::add;
    double n = 0;
    KahanSum mean;
    KahanSum squares;
    for (const auto& point : points) {
        ++n;
        const double delta = point.v - mean.value();
        (mean.*add)(delta / n);
        (squares.*add)(delta * (point.v - mean.value()));
    }
    return squares.value() / n;
}

bool varianceOverTime(const Window& window, double& result)
{
    result = variance(window.points, window.semantics.preservesInfiniteSums);
    return true;
}

bool deviationOverTime(const Window& window, double& result)
{
    result = std::sqrt(variance(window.points, window.semantics.preservesInfiniteSums));
    return true;
}

std::vector<double> valuesOf(Points points)
{
    std::vector<double> values;
    values.reserve(points.size());
    for (const auto& point : points)
        values.push_back(point.v);
    return values;
}

bool quantileOverTime(const Window& window, double& result)
{
    auto values = valuesOf(window.points);
    result = quantile(window.numbers[0], values);
    return true;
}

/// How far the samples are from their median, again by the median.
double medianDeviation(Points points)
{
    auto values = valuesOf(points);
    const double median = quantile(0.5, values);
    for (double& value : values)
        value = std::fabs(value - median);
    return quantile(0.5, values);
}

double secondsOf(const model::Sample& sample) { return static_cast<double>(sample.t) / 1000; }
double firstTime(Points points) { return secondsOf(points.front()); }
double lastTime(Points points) { return secondsOf(points.back()); }

/// Of equal ones the last.
template <class IsBetter>
double timeOfBest(Points points, IsBetter isBetter)
{
    const auto* best = &points.front();
    for (const auto& point : points)
        if (std::isnan(best->v) || isBetter(point.v, best->v))
            best = &point;
    return secondsOf(*best);
}

double maximumTime(Points points) { return timeOfBest(points, std::greater_equal<>{}); }
double minimumTime(Points points) { return timeOfBest(points, std::less_equal<>{}); }

} // namespace over_time_family

std::vector<Function> overTimeFunctions()
{
    using namespace over_time_family;
    using enum ValueType;
    return {
        {"avg_over_time", {Matrix}, 0, Vector, average},
        {"sum_over_time", {Matrix}, 0, Vector, overTime<sum>},
        {"count_over_time", {Matrix}, 0, Vector, overTime<count>},
        {"min_over_time", {Matrix}, 0, Vector, overTime<minimum>},
        {"max_over_time", {Matrix}, 0, Vector, overTime<maximum>},
        {"stddev_over_time", {Matrix}, 0, Vector, deviationOverTime},
        {"stdvar_over_time", {Matrix}, 0, Vector, varianceOverTime},
        {"present_over_time", {Matrix}, 0, Vector, overTime<present>},
        {"last_over_time", {Matrix}, 0, Vector, overTime<last>},
        {"absent_over_time", {Matrix}, 0, Vector, overTime<present>},
        {"quantile_over_time", {Scalar, Matrix}, 0, Vector, quantileOverTime},
        {"mad_over_time", {Matrix}, 0, Vector, overTime<medianDeviation>, 249, 1000, true},
        {"first_over_time", {Matrix}, 0, Vector, overTime<first>, 307, 1000, true, 314},
        {"ts_of_first_over_time", {Matrix}, 0, Vector, overTime<firstTime>, 307, 1000, true},
        {"ts_of_last_over_time", {Matrix}, 0, Vector, overTime<lastTime>, 305, 1000, true},
        {"ts_of_max_over_time", {Matrix}, 0, Vector, overTime<maximumTime>, 305, 1000, true},
        {"ts_of_min_over_time", {Matrix}, 0, Vector, overTime<minimumTime>, 305, 1000, true},
    };
}

} // namespace halab::promql
