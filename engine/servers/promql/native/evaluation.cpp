#include "promql/native/evaluation.h"

#include "base/gotext.h"
#include "promql/evaluation/label_parts.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace halab::promql::native {

namespace {

constexpr Outcome noResult{.value = 0, .keep = false, .isNothing = true};

/// Removes the histograms from the block, leaving only floats.
void eraseHistograms(Block& block)
{
    for (double& value : block.values)
        if (isBoxedHistogram(value))
            value = absentCell();
    block.tidy();
}

/// Adds the sum or mean of the histograms to `store`, and returns the NaN-boxed value that refers to it. Returns
/// absentCell() if their buckets are incompatible.
double storeCombined(HistogramStore& store, const std::vector<const FloatHistogram*>& histograms, bool isMean)
{
    FloatHistogram out;
    if (!combine(histograms, isMean, out))
        return absentCell();
    compact(out);
    return store.add(std::move(out));
}

/// Returns the sum or mean of the histograms in each aggregation group. If a group's histograms are incompatible at an
/// evaluation step, the group has no result at that step. All its values at that step, including floats, are then
/// removed from the input `block`.
Block aggregateHistograms(const AggregationContext& context, Block& block)
{
    HistogramStore& store = *context.semantics.histograms;
    PartIndex index(LabelPart(context.node.grouping, !context.node.without, block.nameDropped));
    const auto groupOf = index.insert(block);
    std::vector<std::vector<const FloatHistogram*>> members(index.size() * context.steps);
    for (std::size_t i = 0; i < block.rows.size(); ++i)
        for (std::size_t step = 0; step < context.steps; ++step)
            if (const double value = block.at(block.rows[i], step); isBoxedHistogram(value))
                members[groupOf[i] * context.steps + step].push_back(&store.at(value));
    Block out;
    std::vector<double> cells(context.steps);
    std::vector<bool> isIncompatible(members.size());
    std::uint32_t nextGroup = 0; // groups are numbered in order of first appearance
    for (std::size_t i = 0; i < block.rows.size() && !context.stop.isStopped(); ++i) {
        if (groupOf[i] != nextGroup)
            continue;
        for (std::size_t step = 0; step < context.steps; ++step) {
            const auto& histograms = members[nextGroup * context.steps + step];
            cells[step] =
                histograms.empty() ? absentCell() : storeCombined(store, histograms, context.node.op == Token::Avg);
            isIncompatible[nextGroup * context.steps + step] = !histograms.empty() && isAbsent(cells[step]);
        }
        out.append(index.part().isEmpty() ? model::Labels() : index.part().of(block.rows[i].metric), cells);
        ++nextGroup;
    }
    for (std::size_t i = 0; i < block.rows.size(); ++i)
        for (std::size_t at = 0; at < block.rows[i].count; ++at)
            if (isIncompatible[groupOf[i] * context.steps + block.rows[i].first + at])
                block.values[block.rows[i].at + at] = absentCell();
    return out;
}

/// Drops aggregation results that mix floats and native histograms. If an aggregation group has both at one evaluation
/// step, that step's value is removed from `floats` and from `histograms`.
void dropMixedResults(Block& floats, Block& histograms)
{
    for (const Row& number : floats.rows)
        for (const Row& histogram : histograms.rows) {
            if (number.metric != histogram.metric)
                continue;
            for (std::size_t step = number.first; step < number.first + number.count; ++step) {
                if (isAbsent(floats.at(number, step)) || isAbsent(histograms.at(histogram, step)))
                    continue;
                floats.values[number.at + step - number.first] = absentCell();
                histograms.values[histogram.at + step - histogram.first] = absentCell();
            }
        }
    floats.tidy();
    histograms.tidy();
}

using Points = std::span<const model::Sample>;

/// Computes the change of a histogram series over a window, correcting for resets if `isCounter`. Returns false if
/// there are fewer than two samples, any floats, or incompatible histograms.
bool histogramDelta(const HistogramStore& store, Points points, bool isCounter, FloatHistogram& out)
{
    if (points.size() < 2 || !std::ranges::all_of(points, [](const auto& point) { return isBoxedHistogram(point.v); }))
        return false;
    const auto at = [&](std::size_t i) -> const FloatHistogram& { return store.at(points[i].v); };
    FloatHistogram previous = at(0);
    if (isCounter && isCounterReset(at(1), previous)) { // after a reset the first sample is ignored
        previous = {};
        previous.schema = at(1).schema;
        previous.customBounds = at(1).customBounds;
    }
    out = at(points.size() - 1);
    if (out.usesCustomBuckets() != previous.usesCustomBuckets())
        return false;
    for (std::size_t i = 1; isCounter && i < points.size(); ++i) {
        if (at(i).usesCustomBuckets() != out.usesCustomBuckets())
            return false;
        reduceResolution(out, at(i).schema);
    }
    if (!add(out, previous, -1))
        return false;
    for (std::size_t i = 1; isCounter && i < points.size(); ++i) {
        if (isCounterReset(at(i), previous) && !add(out, previous, 1))
            return false;
        previous = at(i);
    }
    out.hint = CounterResetHint::Gauge;
    compact(out);
    return true;
}

/// Computes irate or idelta from the last two samples. Returns false if there is no result.
bool histogramInstantDelta(const HistogramStore& store, Points points, bool isRate, FloatHistogram& out)
{
    if (points.size() < 2)
        return false;
    const auto& last = points[points.size() - 1];
    const auto& previous = points[points.size() - 2];
    if (!isBoxedHistogram(last.v) || !isBoxedHistogram(previous.v) || last.t == previous.t)
        return false;
    out = store.at(last.v);
    if ((!isRate || !isCounterReset(out, store.at(previous.v))) && !add(out, store.at(previous.v), -1))
        return false;
    if (isRate)
        out = divided(std::move(out), static_cast<double>(last.t - previous.t) / 1000);
    out.hint = CounterResetHint::Gauge;
    compact(out);
    return true;
}

/// Counts the pairs of adjacent samples that differ, using `numbersDiffer` for two floats and `histogramsDiffer` for
/// two histograms. A float next to a histogram always counts.
template <class Numbers, class Histograms>
double countDifferingPairs(
    const HistogramStore& store, Points points, Numbers numbersDiffer, Histograms histogramsDiffer)
{
    double count = 0;
    for (std::size_t i = 1; i < points.size(); ++i) {
        const double previous = points[i - 1].v;
        const double current = points[i].v;
        const bool differs = isBoxedHistogram(previous) != isBoxedHistogram(current) ? true
            : isBoxedHistogram(current) ? histogramsDiffer(store.at(previous), store.at(current))
                                        : numbersDiffer(previous, current);
        count += differs ? 1 : 0;
    }
    return count;
}

/// Returns the result of the call's histogram_* function for one histogram at `step`.
double applyHistogramFunction(const BlockCall& call, const FloatHistogram& histogram, std::size_t step)
{
    const std::string_view name = call.call.function->name;
    if (name == "histogram_count")
        return histogram.count;
    if (name == "histogram_sum")
        return histogram.sum;
    if (name == "histogram_avg")
        return histogram.sum / histogram.count;
    if (name == "histogram_quantile")
        return quantileOf(histogram, call.number(0, step));
    if (name == "histogram_fraction")
        return fractionOf(histogram, call.number(0, step), call.number(1, step));
    return name == "histogram_stdvar" ? varianceOf(histogram) : std::sqrt(varianceOf(histogram));
}

} // namespace

bool hasHistogram(std::span<const double> values) { return std::ranges::any_of(values, isBoxedHistogram); }

bool hasHistogram(std::span<const model::Sample> samples)
{
    return std::ranges::any_of(samples, isBoxedHistogram, &model::Sample::v);
}

Outcome applyBinaryOperator(HistogramStore& store, Token op, double left, double right)
{
    const auto box = [&](FloatHistogram histogram) {
        compact(histogram);
        return Outcome{.value = store.add(std::move(histogram))};
    };
    if (isBoxedHistogram(left) && isBoxedHistogram(right)) {
        if (op == Token::EqualEqual || op == Token::NotEqual)
            return {.value = left, .keep = areEqual(store.at(left), store.at(right)) == (op == Token::EqualEqual)};
        FloatHistogram out = store.at(left);
        const bool isSum = op == Token::Add || op == Token::Sub;
        if (!isSum || !add(out, store.at(right), op == Token::Add ? 1 : -1))
            return noResult;
        return box(std::move(out));
    }
    if (op == Token::Mul)
        return box(isBoxedHistogram(left) ? multiplied(store.at(left), right) : multiplied(store.at(right), left));
    return op == Token::Div && isBoxedHistogram(left) ? box(divided(store.at(left), right)) : noResult;
}

std::optional<Result<Block>> aggregate(const AggregationContext& context, Block& block)
{
    if (!hasHistogram(block.values))
        return std::nullopt;
    const auto op = context.node.op;
    if (op == Token::Sum || op == Token::Avg) {
        Block histograms = aggregateHistograms(context, block);
        eraseHistograms(block);
        auto out = promql::aggregate(context, std::move(block));
        if (out) {
            dropMixedResults(*out, histograms);
            appendAll(*out, std::move(histograms));
            out->distinct = false;
        }
        return out;
    }
    const std::array typeAgnostic{Token::Count, Token::Group, Token::CountValues, Token::Limitk, Token::LimitRatio};
    if (!std::ranges::contains(typeAgnostic, op))
        eraseHistograms(block);
    return std::nullopt;
}

bool callRangeFunction(const Function& function, const Window& window, double& result)
{
    HistogramStore& store = *window.semantics.histograms;
    const std::string_view name = function.name;
    const auto points = window.points;
    const auto setResult = [&](FloatHistogram histogram) {
        result = store.add(std::move(histogram));
        return true;
    };
    FloatHistogram out;
    if (name == "rate" || name == "increase" || name == "delta")
        return histogramDelta(store, points, name != "delta", out) &&
            setResult(multiplied(std::move(out), extrapolationOf(window, name == "rate")));
    const bool endsWithFloats =
        points.size() > 1 && !isBoxedHistogram(points.back().v) && !isBoxedHistogram(points[points.size() - 2].v);
    if ((name == "irate" || name == "idelta") && !endsWithFloats)
        return histogramInstantDelta(store, points, name == "irate", out) && setResult(std::move(out));
    if (name == "sum_over_time" || name == "avg_over_time") {
        std::vector<const FloatHistogram*> histograms;
        for (const auto& point : points)
            if (isBoxedHistogram(point.v))
                histograms.push_back(&store.at(point.v));
        return histograms.size() == points.size() && combine(histograms, name == "avg_over_time", out) &&
            setResult(std::move(out));
    }
    if (name == "resets")
        result = countDifferingPairs(
            store, points, [](double previous, double current) { return current < previous; },
            [](const FloatHistogram& previous, const FloatHistogram& current) {
                return isCounterReset(current, previous);
            });
    else if (name == "changes")
        result = countDifferingPairs(
            store, points,
            [](double previous, double current) {
                return current != previous && !(std::isnan(current) && std::isnan(previous));
            },
            [](const FloatHistogram& previous, const FloatHistogram& current) { return !areEqual(current, previous); });
    if (name == "resets" || name == "changes")
        return true;
    // These functions treat histograms like floats. All others ignore histograms.
    const std::array<std::string_view, 5> typeAgnostic{
        "absent_over_time", "count_over_time", "first_over_time", "last_over_time", "present_over_time"};
    if (std::ranges::contains(typeAgnostic, name))
        return function.body.window(window, result);
    std::vector<model::Sample> floats;
    std::ranges::copy_if(
        points, std::back_inserter(floats), [](const auto& point) { return !isBoxedHistogram(point.v); });
    Window floatWindow = window;
    floatWindow.points = floats;
    return !floats.empty() && function.body.window(floatWindow, result);
}

Block consumeHistogramArguments(const BlockCall& call)
{
    const std::string_view name = call.call.function->name;
    const std::array<std::string_view, 6> typeAgnostic{
        "absent", "label_join", "label_replace", "sort_by_label", "sort_by_label_desc", "timestamp"};
    Block out;
    if (std::ranges::contains(typeAgnostic, name))
        return out;
    for (std::size_t i = 0; i < call.arguments.size(); ++i) {
        Block& argument = call.vector(i);
        if (call.call.arguments[i]->type != ValueType::Vector || !hasHistogram(argument.values))
            continue;
        if (name.starts_with("histogram_")) {
            out = argument;
            mapCells(out, call.stop, [&](double value, std::size_t step) {
                return isBoxedHistogram(value)
                    ? applyHistogramFunction(call, call.semantics.histograms->at(value), step)
                    : absentCell();
            });
            out.tidy();
            out.dropNames();
        }
        eraseHistograms(argument);
    }
    return out;
}

std::string formatAsLabelValue(const Semantics& semantics, double value)
{
    return semantics.histograms != nullptr && isBoxedHistogram(value) ? formatHistogram(semantics.histograms->at(value))
                                                                      : goFormatF(value);
}

} // namespace halab::promql::native
