#include "promql/evaluation/evaluator.h"
#include "promql/native/read_adjustments.h"

#include <algorithm>
#include <utility>

// Instant selectors, and range vectors as results: matrix selectors and subqueries.

namespace halab::promql {

std::int64_t Evaluator::reference(const TimeModifier& time, const Grid& grid) const
{
    // An @ holds for the first step: what is evaluated at later ones too, which step-invariant parts are not, moves.
    if (const auto at = m_plan.at(time))
        return wrappingAdd(wrappingSubtract(*at, time.offset), grid.shift);
    return wrappingSubtract(grid.start, time.offset);
}

Result<Block> Evaluator::node(const VectorSelector& node, const Grid& grid)
{
    auto block = newest(node, grid, {reference(node.time, grid), grid.interval, false});
    HALAB_TRY(block);
    m_account.notePeak();
    return block;
}

Result<Block> Evaluator::newest(const VectorSelector& node, const Grid& grid, const Lookup& lookup)
{
    auto block = grid.steps == 1 ? newestOnce(node, lookup) : newestByStep(node, grid, lookup);
    HALAB_TRY(block);
    if (m_plan.isCountedAlone(node))
        native::stripBuckets(*m_options.semantics.histograms, block->values);
    block->distinct = true;
    const auto samples = static_cast<std::int64_t>(block->samples());
    if (m_given.perStep == nullptr || samples == 0) {
        m_given.total += samples;
        return block;
    }
    std::vector<std::uint64_t> counts(grid.steps);
    block->countSamples(counts);
    for (std::size_t step = 0; step < grid.steps; ++step)
        m_given.add(step, static_cast<std::int64_t>(counts[step]));
    return block;
}

Result<Block> Evaluator::newestOnce(const VectorSelector& node, const Lookup& lookup)
{
    const auto& selection = m_plan.selection(node);
    const auto oldest = wrappingSubtract(lookup.reference, m_lookback) + (isOpenOnTheLeft() ? 1 : 0);
    // The window of the selection mostly is that of the lookup.
    const bool direct = selection.maxt() <= lookup.reference;
    Block block;
    block.rows.reserve(selection.size());
    block.values.reserve(selection.size());
    for (std::size_t i = 0; i < selection.size(); ++i) {
        if (i % stopInterval == 0)
            HALAB_TRY(goOn());
        model::Sample found;
        if (direct) {
            if (!selection.newest(i, found))
                continue;
        } else {
            model::Sample sample;
            found.t = std::numeric_limits<std::int64_t>::min();
            for (auto samples = selection.samples(i); samples.next(sample) && sample.t <= lookup.reference;)
                found = sample;
        }
        if (found.t < oldest || model::isStaleNaN(found.v))
            continue;
        HALAB_TRY(m_account.hold(1));
        block.rows.push_back({selection.labels(i), 0, 1, block.values.size()});
        block.values.push_back(lookup.ownTimes ? static_cast<double>(found.t) / 1000 : found.v);
    }
    return block;
}

Result<Block> Evaluator::newestByStep(const VectorSelector& node, const Grid& grid, const Lookup& lookup)
{
    const auto& selection = m_plan.selection(node);
    Block block;
    if (selection.empty())
        return block;
    HALAB_TRY(checkCells(grid.steps));
    m_cells.resize(grid.steps);
    block.rows.reserve(selection.size());
    for (std::size_t i = 0; i < selection.size(); ++i) {
        HALAB_TRY(goOn());
        m_samples.clear();
        selection.read(i, m_samples);
        HALAB_TRY(m_account.hold(lookUp(grid, lookup)));
        block.append(selection.labels(i), m_cells);
        HALAB_TRY(checkCells(block.values.size()));
    }
    return block;
}

std::int64_t Evaluator::lookUp(const Grid& grid, const Lookup& lookup)
{
    std::size_t behind = 0; // the first sample that is newer than the step's time
    std::int64_t found = 0;
    auto at = lookup.reference;
    const auto lookback = m_lookback - (isOpenOnTheLeft() ? 1 : 0);
    for (std::size_t step = 0; step < grid.steps; ++step, at = wrappingAdd(at, lookup.interval)) {
        while (behind < m_samples.size() && m_samples[behind].t <= at)
            ++behind;
        m_cells[step] = absentCell();
        if (behind == 0 || m_samples[behind - 1].t < wrappingSubtract(at, lookback))
            continue;
        const auto& sample = m_samples[behind - 1];
        if (model::isStaleNaN(sample.v))
            continue;
        m_cells[step] = lookup.ownTimes ? static_cast<double>(sample.t) / 1000 : sample.v;
        ++found;
    }
    return found;
}

Result<Block> Evaluator::node(const MatrixSelector&, const Grid&) { return Block{}; } // functions read it themselves

Result<Block> Evaluator::node(const Subquery& node, const Grid& grid)
{
    return evaluateSubquery(node, grid).transform([](SubqueryResult&& result) { return std::move(result.block); });
}

Result<Grid> Evaluator::subqueryGrid(const Subquery& node, const Grid& grid) const
{
    const auto defaultStep = std::max<std::int64_t>(1, millisecondsOf(m_options.defaultSubqueryStep));
    Grid sub;
    sub.interval = node.step != 0 ? node.step : defaultStep;
    const auto windowEnd = reference(node.time, grid);
    const auto windowStart = wrappingSubtract(windowEnd, node.range);
    // The first multiple of the step in the first window.
    sub.start = windowStart / sub.interval * sub.interval;
    if (sub.start < windowStart || (isOpenOnTheLeft() && sub.start == windowStart))
        sub.start += sub.interval;
    sub.end = wrappingAdd(windowEnd, wrappingSubtract(grid.end, grid.start));
    sub.steps = 0;
    if (sub.start <= sub.end)
        sub.steps = static_cast<std::size_t>(wrappingSubtract(sub.end, sub.start) / sub.interval) + 1;
    HALAB_TRY(checkCells(sub.steps));
    if (sub.start == grid.start) {
        const auto at = m_plan.at(node.time);
        sub.shift =
            at ? wrappingAdd(node.time.offset, wrappingSubtract(grid.start, *at)) : grid.shift + node.time.offset;
    }
    return sub;
}

Result<Evaluator::SubqueryResult> Evaluator::evaluateSubquery(const Subquery& node, const Grid& grid)
{
    const auto sub = subqueryGrid(node, grid);
    HALAB_TRY(sub);
    SubqueryResult result{{}, *sub};
    if (sub->steps == 0 && m_plan.isWrapped(*node.expr) && !isOpenOnTheLeft()) {
        // Until 3.0 it is evaluated where the first step would be, though that is behind the end.
        result.grid.steps = 1;
        result.grid.end = sub->start;
    }
    const auto given = std::exchange(m_given, {});
    auto block = evaluate(*node.expr, result.grid);
    const auto inner = std::exchange(m_given, given);
    HALAB_TRY(block);
    m_given.add(grid.steps == 0 ? 0 : grid.steps - 1, inner.total);
    result.block = std::move(*block);
    return result;
}

Result<Matrix> Evaluator::evaluateMatrix(const Expr& expr, const Grid& grid)
{
    Matrix matrix;
    if (const auto* subquery = expr.as<Subquery>()) {
        auto result = evaluateSubquery(*subquery, grid);
        HALAB_TRY(result);
        for (const auto& row : result->block.rows) {
            matrix.push_back({result->block.metric(row), {}});
            pointsOf(result->block, row, result->grid, matrix.back().points);
        }
        return matrix;
    }
    const auto& node = *expr.as<MatrixSelector>();
    const auto& selector = *node.selector->as<VectorSelector>();
    const auto& selection = m_plan.selection(selector);
    for (std::size_t i = 0; i < selection.size(); ++i) {
        HALAB_TRY(goOn());
        Series series{selection.labels(i), {}};
        readWindow(selection, i, reference(selector.time, grid), node.range, series.points);
        HALAB_TRY(m_account.hold(static_cast<std::int64_t>(series.points.size())));
        m_account.notePeak();
        m_given.add(0, static_cast<std::int64_t>(series.points.size()));
        if (!series.points.empty())
            matrix.push_back(std::move(series));
    }
    return matrix;
}

void Evaluator::readWindow(const tsdb::Selection& selection, std::size_t i, std::int64_t end, std::int64_t range,
    std::vector<model::Sample>& points) const
{
    selection.read(i, points);
    const auto oldest = wrappingSubtract(end, range) + (isOpenOnTheLeft() ? 1 : 0);
    std::erase_if(
        points, [&](const auto& sample) { return model::isStaleNaN(sample.v) || sample.t < oldest || sample.t > end; });
}

void Evaluator::pointsOf(const Block& block, const Row& row, const Grid& grid, std::vector<model::Sample>& points)
{
    auto step = row.first;
    for (const double cell : block.cells(row)) {
        if (!isAbsent(cell))
            points.push_back({grid.time(step), cell});
        ++step;
    }
}

} // namespace halab::promql
