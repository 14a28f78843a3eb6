#include "base/gotext.h"
#include "promql/evaluation/label_parts.h"
#include "promql/evaluation/operators.h"
#include "promql/functions.h"
#include "promql/native/evaluation.h"

#include <cmath>
#include <limits>

namespace halab::promql {

namespace aggregations {

/// The groups of a block's rows, and an accumulator for each group and step.
struct Groups {
    Groups(const AggregationContext& context, const Block& block)
        : index(LabelPart(context.node.grouping, !context.node.without, block.nameDropped))
        , ofRow(index.insert(block))
        , steps(context.steps)
        , stop(context.stop)
    {
    }

    std::size_t cells() const { return static_cast<std::size_t>(index.size()) * steps; }

    /// Calls f(cell of the accumulators, value), row by row.
    template <class F>
    void forEach(const Block& block, F f) const
    {
        for (std::size_t i = 0; i < block.rows.size() && !stop.isStopped(); ++i) {
            const auto& row = block.rows[i];
            auto cell = ofRow[i] * steps + row.first;
            for (const double value : block.cells(row)) {
                if (!isAbsent(value))
                    f(cell, value);
                ++cell;
            }
        }
    }

    PartIndex index;
    std::vector<std::uint32_t> ofRow;
    std::size_t steps;
    const StopFlag& stop;
};

/// One row for each group, in the order in which groups are first met.
Block finished(const Groups& groups, const Block& block, std::vector<double> values)
{
    Block out;
    std::vector<bool> done(groups.index.size());
    out.rows.reserve(groups.index.size());
    for (std::size_t i = 0; i < block.rows.size(); ++i) {
        const auto group = groups.ofRow[i];
        if (done[group])
            continue;
        done[group] = true;
        out.rows.push_back(
            {groups.index.part().isEmpty() ? model::Labels() : groups.index.part().of(block.rows[i].metric), 0,
                static_cast<std::uint32_t>(groups.steps), group * groups.steps});
    }
    out.values = std::move(values);
    out.tidy();
    out.distinct = true;
    return out;
}

/// sum, min, max, group, and count: one accumulator. f(accumulator, value) of all but the first, which `first` makes.
template <class First, class Next>
Block folded(const Groups& groups, const Block& block, First first, Next next)
{
    std::vector<double> values(groups.cells(), absentCell());
    groups.forEach(block, [&](std::size_t cell, double v) {
        auto& value = values[cell];
        if (isAbsent(value))
            value = first(v);
        else
            next(value, v);
    });
    return finished(groups, block, std::move(values));
}

template <class Accumulator, class Add, class Finish>
Block accumulated(const Groups& groups, const Block& block, Add add, Finish finish)
{
    std::vector<Accumulator> accumulators(groups.cells());
    std::vector<double> values(groups.cells(), absentCell());
    groups.forEach(block, [&](std::size_t cell, double v) {
        add(accumulators[cell], v, isAbsent(values[cell]));
        values[cell] = 0;
    });
    for (std::size_t cell = 0; cell < values.size(); ++cell)
        if (!isAbsent(values[cell]))
            values[cell] = finish(accumulators[cell]);
    return finished(groups, block, std::move(values));
}

struct Moments {
    double mean = 0, squares = 0;
    double count = 0;
};

void addToMean(Moments& moments, double v, bool isFirst)
{
    ++moments.count;
    if (isFirst) {
        moments.mean = v;
        return;
    }
    if (std::isinf(moments.mean) && (std::isinf(v) ? (moments.mean > 0) == (v > 0) : !std::isnan(v)))
        return; // an infinite mean stays
    // Divided one by one, so that the difference cannot overflow.
    moments.mean += v / moments.count - moments.mean / moments.count;
}

template <bool spreadsInfinities>
void addToVariance(Moments& moments, double v, bool isFirst)
{
    ++moments.count;
    if (isFirst) {
        moments.mean = v;
        if (spreadsInfinities && !std::isfinite(v))
            moments.squares = std::numeric_limits<double>::quiet_NaN();
        return;
    }
    const double delta = v - moments.mean;
    moments.mean += delta / moments.count;
    moments.squares += delta * (v - moments.mean);
}

Block sums(const Groups& groups, const Block& block, const Semantics& semantics)
{
    if (semantics.usesKahanSummation)
        return accumulated<KahanSum>(
            groups, block, [](KahanSum& sum, double v, bool) { sum.add(v); },
            [](const KahanSum& sum) { return sum.guarded(); });
    return folded(
        groups, block, [](double v) { return v; }, [](double& sum, double v) { sum += v; });
}

Block means(const Groups& groups, const Block& block, const Semantics& semantics)
{
    if (semantics.usesKahanSummation)
        return accumulated<CompensatedMean>(
            groups, block, [](CompensatedMean& mean, double v, bool) { mean.add(v); },
            [](const CompensatedMean& mean) { return mean.mean(); });
    return accumulated<Moments>(groups, block, addToMean, [](const Moments& moments) { return moments.mean; });
}

/// Warns about NaN and about the lowest and highest quantile of all steps. As in Go's math.Min and math.Max, a NaN
/// hides every extreme except an infinity.
void annotateQuantiles(const AggregationContext& context)
{
    const auto place = placeOf(*context.node.parameter);
    double lowest = 0;
    double highest = 1;
    bool hasNaN = false;
    for (const double q : context.parameter.numbers) {
        if (std::isnan(q)) {
            context.annotations->checkQuantile(q, place);
            hasNaN = true;
        }
        lowest = std::fmin(lowest, q);
        highest = std::fmax(highest, q);
    }
    for (const double extreme : {lowest, highest})
        if (!hasNaN || std::isinf(extreme))
            context.annotations->checkQuantile(extreme, place);
}

Block quantiles(const Groups& groups, const Block& block, std::span<const double> wanted)
{
    std::vector<std::vector<double>> all(groups.cells());
    groups.forEach(block, [&](std::size_t cell, double v) { all[cell].push_back(v); });
    std::vector<double> values(groups.cells(), absentCell());
    for (std::size_t cell = 0; cell < values.size() && !groups.stop.isStopped(); ++cell)
        if (!all[cell].empty())
            values[cell] = quantile(wanted[cell % groups.steps], all[cell]);
    return finished(groups, block, std::move(values));
}

/// Counts elements by their value, which becomes a label: each text of a row makes a row of its own.
Result<Block> countValues(const AggregationContext& context, Block block)
{
    const auto& label = context.parameter.label;
    if (!isLabelName(label, context.semantics))
        return fail(ErrorKind::InvalidInput,
            "invalid label name " + goQuote(context.semantics.quotesLabelTwice ? goQuote(label) : label));
    auto grouping = context.node.grouping;
    if (!context.node.without)
        grouping.push_back(label);
    PartIndex index(LabelPart(grouping, !context.node.without, block.nameDropped));
    Block out;
    for (std::size_t step = 0; step < context.steps && !context.stop.isStopped(); ++step) {
        for (const auto& row : block.rows) {
            const double v = block.at(row, step);
            if (isAbsent(v))
                continue;
            auto labels = row.metric;
            labels.set(label, native::formatAsLabelValue(context.semantics, v));
            const auto group = index.insert(labels);
            if (group == out.rows.size()) {
                out.rows.push_back(
                    {index.part().of(labels), 0, static_cast<std::uint32_t>(context.steps), out.values.size()});
                out.values.resize(out.values.size() + context.steps, absentCell());
            }
            auto& cell = out.values[out.rows[group].at + step];
            cell = isAbsent(cell) ? 1 : cell + 1;
        }
    }
    out.tidy();
    out.distinct = true;
    return out;
}

} // namespace aggregations

Result<Block> aggregate(const AggregationContext& context, Block block)
{
    using namespace aggregations;
    const auto op = context.node.op;
    if (context.semantics.histograms != nullptr)
        if (auto result = native::aggregate(context, block))
            return std::move(*result);
    if (context.semantics.validatesParameterFirst &&
        (op == Token::Topk || op == Token::Bottomk || op == Token::Limitk || op == Token::LimitRatio)) {
        const auto selectsAnything = validateSelectionParameter(context);
        HALAB_TRY(selectsAnything);
        if (!*selectsAnything)
            return Block{};
    }
    if (op == Token::Topk || op == Token::Bottomk)
        return aggregateTop(context, std::move(block));
    if (op == Token::Limitk || op == Token::LimitRatio)
        return aggregateSome(context, std::move(block));
    if (op == Token::CountValues)
        return countValues(context, std::move(block));
    const Groups groups(context, block);
    const auto itself = [](double v) { return v; };
    const auto addSquare = context.semantics.deviationOfNonFiniteIsNan ? addToVariance<true> : addToVariance<false>;
    switch (op) {
    case Token::Sum:
        return sums(groups, block, context.semantics);
    case Token::Avg:
        return means(groups, block, context.semantics);
    case Token::Max:
        return folded(groups, block, itself, [](double& max, double v) { max = max < v || std::isnan(max) ? v : max; });
    case Token::Min:
        return folded(groups, block, itself, [](double& min, double v) { min = min > v || std::isnan(min) ? v : min; });
    case Token::Count:
        return folded(
            groups, block, [](double) { return 1.0; }, [](double& count, double) { ++count; });
    case Token::Group:
        return folded(
            groups, block, [](double) { return 1.0; }, [](double&, double) {});
    case Token::Stddev:
        return accumulated<Moments>(
            groups, block, addSquare, [](const Moments& m) { return std::sqrt(m.squares / m.count); });
    case Token::Stdvar:
        return accumulated<Moments>(groups, block, addSquare, [](const Moments& m) { return m.squares / m.count; });
    default:
        if (context.annotations != nullptr)
            annotateQuantiles(context);
        return quantiles(groups, block, context.parameter.numbers);
    }
}

} // namespace halab::promql
