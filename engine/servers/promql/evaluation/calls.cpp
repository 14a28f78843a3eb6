#include "host/parallel_for.h"
#include "promql/evaluation/evaluator.h"
#include "promql/native/evaluation.h"
#include "promql/native/read_adjustments.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

// Calls of functions: those of instant vectors over all steps at once, those of range vectors a series at a time, the
// window sliding over its samples.

namespace halab::promql {

/// Where the series of a range vector come from: the storage or a subquery.
struct Evaluator::RangeSource {
    const tsdb::Selection* selection = nullptr;
    const SubqueryResult* subquery = nullptr;
    native::HistogramStore* histograms = nullptr; ///< where there may be any
    bool isCountedAlone = false;

    std::size_t size() const { return selection != nullptr ? selection->size() : subquery->block.rows.size(); }
    const model::Labels& labels(std::size_t i) const
    {
        return selection != nullptr ? selection->labels(i) : subquery->block.rows[i].metric;
    }
    /// All samples that some window may want, staleness markers left out.
    void read(std::size_t i, std::vector<model::Sample>& out) const
    {
        out.clear();
        if (selection == nullptr) {
            pointsOf(subquery->block, subquery->block.rows[i], subquery->grid, out);
            if (histograms != nullptr)
                native::clearResetHints(*histograms, out);
            return;
        }
        selection->read(i, out);
        std::erase_if(out, [](const auto& sample) { return model::isStaleNaN(sample.v); });
        if (isCountedAlone)
            native::stripBuckets(*histograms, out);
    }
};

/// A function's windows over the grid.
struct Evaluator::WindowCall {
    const Function& function;
    const Grid& grid;
    std::int64_t end; ///< of the first window
    std::int64_t range;
    std::vector<Block> others; ///< scalar arguments
    bool isHeld = false; ///< the window does not move with the steps
    std::set<std::string_view> names = {}; ///< of the metrics that an annotation may be about
    std::vector<double> numbers = std::vector<double>(others.size());

    void readNumbers(std::size_t step)
    {
        for (std::size_t i = 0; i < others.size(); ++i)
            numbers[i] = others[i].values[step];
    }
};

Result<Block> Evaluator::node(const Call& node, const Grid& grid)
{
    if (node.function->name == "timestamp")
        if (const auto* selector = unwrapParens(*node.arguments[0]).as<VectorSelector>())
            return timestampOf(*selector, grid);
    if (node.function->name == "info")
        return withInfo(node, grid);
    for (std::size_t i = 0; i < node.arguments.size(); ++i)
        if (node.arguments[i]->type == ValueType::Matrix)
            return callWithWindows(node, i, grid);
    return callWithBlocks(node, grid);
}

Result<Block> Evaluator::timestampOf(const VectorSelector& node, const Grid& grid)
{
    // The samples' own times. With @ the original sets the offset anew for each step, and forgets the written one.
    Lookup lookup{reference(node.time, grid), grid.interval, true};
    if (const auto at = m_plan.at(node.time))
        lookup = {*at, 0, true};
    Account::Operands operands(m_account.current(), grid.steps);
    const auto before = m_account.current();
    auto block = newest(node, grid, lookup);
    HALAB_TRY(block);
    m_account.set(before);
    operands.add(*block);
    block->dropNames();
    return combined(operands, std::move(block));
}

Result<Block> Evaluator::callWithBlocks(const Call& call, const Grid& grid)
{
    Account::Operands operands(m_account.current(), grid.steps);
    std::vector<Block> arguments(call.arguments.size());
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        if (call.arguments[i]->type == ValueType::String)
            continue; // read from the expression
        auto block = evaluate(*call.arguments[i], grid);
        HALAB_TRY(block);
        arguments[i] = std::move(*block);
        if (grid.steps > 0)
            operands.add(arguments[i]);
    }
    if (grid.steps == 0)
        return nothing(operands);
    HALAB_TRY(checkCells(grid.steps));
    BlockCall blockCall{call, arguments, grid, m_options.semantics, m_stop, annotations()};
    Block ofHistograms;
    if (m_options.semantics.histograms != nullptr)
        ofHistograms = native::consumeHistogramArguments(blockCall);
    auto result = call.function->body.block(blockCall);
    if (result && !ofHistograms.rows.empty()) {
        result->settleNames();
        ofHistograms.settleNames();
        appendAll(*result, std::move(ofHistograms));
        result->distinct = false;
    }
    if (!result || !m_options.semantics.labelJoinAllowsDuplicates || call.function->name != "label_join")
        return combined(operands, std::move(result));
    result->distinct = true; // equal ones are a fault only of what is made of them
    auto joined = combined(operands, std::move(result));
    if (joined)
        joined->distinct = false;
    return joined;
}

Result<Block> Evaluator::callWithWindows(const Call& call, std::size_t argument, const Grid& grid)
{
    const auto& expr = unwrapParens(*call.arguments[argument]);
    WindowCall windows{*call.function, grid, 0, 0, {}};
    RangeSource source{.histograms = m_options.semantics.histograms};
    SubqueryResult inner;
    std::int64_t innerSamples = 0;
    if (const auto* subquery = expr.as<Subquery>()) {
        // What the subquery's selectors give is not counted: its own points are, below.
        const auto given = std::exchange(m_given, {});
        auto result = evaluateSubquery(*subquery, grid);
        m_given = given;
        HALAB_TRY(result);
        inner = std::move(*result);
        innerSamples = static_cast<std::int64_t>(inner.block.samples());
        source.subquery = &inner;
        const auto at = m_plan.at(subquery->time);
        windows.end = wrappingSubtract(at.value_or(grid.start), subquery->time.offset);
        windows.isHeld = m_options.semantics.pinsRangeAtTimestamp && at;
        windows.range = subquery->range;
    } else {
        const auto& matrix = *expr.as<MatrixSelector>();
        const auto& selector = *matrix.selector->as<VectorSelector>();
        source.selection = &m_plan.selection(selector);
        source.isCountedAlone = m_plan.isCountedAlone(selector);
        windows.end = reference(selector.time, grid);
        windows.isHeld = m_options.semantics.pinsRangeAtTimestamp && m_plan.at(selector.time);
        windows.range = matrix.range;
    }
    HALAB_TRY(evaluateOthers(windows, call, argument, grid));
    auto block = walkWindows(windows, source);
    HALAB_TRY(block);
    m_account.release(innerSamples);
    if (annotations() != nullptr)
        annotateWindows(call, argument, windows, *block);
    if (call.function->name == "absent_over_time")
        return absentWindows(call, argument, *block, grid);
    if (call.function->name != "last_over_time" && call.function->name != "first_over_time") // which act like an offset
        block->dropNames();
    HALAB_TRY(requireDistinct(*block));
    return block;
}

Status Evaluator::evaluateOthers(WindowCall& windows, const Call& call, std::size_t argument, const Grid& grid)
{
    for (std::size_t i = 0; i < call.arguments.size(); ++i) {
        if (i == argument)
            continue;
        auto other = evaluate(*call.arguments[i], grid);
        HALAB_TRY(other);
        windows.others.push_back(std::move(*other));
    }
    windows.numbers.resize(windows.others.size());
    return {};
}

Result<Block> Evaluator::walkWindows(WindowCall& call, const RangeSource& source)
{
    // The parts are the same on every machine, and so is what comes of them.
    constexpr std::size_t cellsOfPart = 4096;
    constexpr std::size_t partsMin = 4; // less is done before the others have woken up
    const auto size = std::max<std::size_t>(1, cellsOfPart / std::max<std::size_t>(1, call.grid.steps));
    const auto count = (source.size() + size - 1) / size;
    if (count < partsMin || m_given.perStep != nullptr || call.function.body.check != nullptr)
        return walkPart(call, source, 0, source.size());
    struct Part {
        Evaluator evaluator;
        WindowCall call;
        Result<Block> block;
    };
    std::vector<Part> parts(count, Part{Evaluator(m_plan, m_options, m_stop), call, Block()});
    parallelFor(count, [&](std::size_t i) {
        auto& part = parts[i];
        part.block = part.evaluator.walkPart(part.call, source, i * size, std::min(source.size(), (i + 1) * size));
    });
    Block all;
    for (auto& part : parts) {
        HALAB_TRY(part.block);
        HALAB_TRY(m_account.hold(part.evaluator.m_account));
        m_given.total += part.evaluator.m_given.total;
        call.names.merge(part.call.names);
        if (all.rows.empty())
            all = std::move(*part.block);
        else
            appendAll(all, std::move(*part.block));
        HALAB_TRY(checkCells(all.values.size()));
    }
    return all;
}

Result<Block> Evaluator::walkPart(WindowCall& call, const RangeSource& source, std::size_t begin, std::size_t end)
{
    Block block;
    block.distinct = true;
    block.nameDropped = source.subquery != nullptr && source.subquery->block.nameDropped;
    if (begin == end)
        return block;
    HALAB_TRY(checkCells(call.grid.steps));
    m_cells.resize(call.grid.steps);
    block.rows.reserve(end - begin);
    for (std::size_t i = begin; i < end; ++i) {
        HALAB_TRY(goOn());
        source.read(i, m_samples);
        const auto walked = m_samples.empty() ? Walked{} : walkSeries(call);
        HALAB_TRY(walked.error);
        const bool isNamed = walked.results > 0 || (walked.hadSamples && m_options.semantics.annotatesWithoutResult);
        if (isNamed && annotations() != nullptr)
            call.names.insert(source.labels(i).get(model::metricNameLabel));
        if (walked.results == 0)
            continue;
        // The last window is still held when the results are added.
        if (m_account.current() + walked.lastWindow + walked.results > m_account.max())
            return Account::tooMany();
        m_account.notePeak(m_account.current() + walked.lastWindow + walked.results);
        m_account.set(m_account.current() + walked.results);
        block.append(source.labels(i), m_cells);
        HALAB_TRY(checkCells(block.values.size()));
    }
    return block;
}

Evaluator::Walked Evaluator::walkSeries(WindowCall& call)
{
    constexpr std::size_t samplesBetweenLooks = 16 * 1024;
    const auto& body = call.function.body;
    const auto room = m_account.max() - m_account.current();
    const std::int64_t open = isOpenOnTheLeft() ? 1 : 0;
    Walked walked;
    std::size_t first = 0;
    std::size_t behind = 0;
    std::size_t largest = 0;
    std::size_t touched = 0; ///< since the last look at the stop flag
    Window window{
        .points = {}, .end = call.end, .range = call.range, .numbers = call.numbers, .semantics = m_options.semantics};
    const auto interval = call.isHeld ? 0 : call.grid.interval;
    for (std::size_t step = 0; step < call.grid.steps; ++step, window.end = wrappingAdd(window.end, interval)) {
        window.start = wrappingSubtract(window.end, call.range);
        while (behind < m_samples.size() && m_samples[behind].t <= window.end)
            ++behind;
        while (first < behind && m_samples[first].t < window.start + open)
            ++first;
        const auto count = behind - first;
        m_cells[step] = absentCell();
        walked.lastWindow = static_cast<std::int64_t>(count);
        if (count == 0)
            continue;
        walked.hadSamples = true;
        largest = std::max(largest, count);
        if ((touched += count) >= samplesBetweenLooks) {
            touched = 0;
            if (walked.error = goOn(); !walked.error)
                return walked;
        }
        if (walked.lastWindow > room) {
            walked.error = Account::tooMany();
            return walked;
        }
        call.readNumbers(step);
        if (body.check != nullptr)
            if (walked.error = body.check(window.numbers); !walked.error)
                return walked;
        window.points = {m_samples.data() + first, count};
        window.t = call.grid.time(step);
        m_given.add(step, walked.lastWindow);
        const bool hasHistogram = m_options.semantics.histograms != nullptr && native::hasHistogram(window.points);
        const bool hasResult = hasHistogram ? native::callRangeFunction(call.function, window, m_cells[step])
                                            : body.window(window, m_cells[step]);
        walked.results += hasResult ? 1 : 0;
    }
    m_account.notePeak(m_account.current() + static_cast<std::int64_t>(largest));
    return walked;
}

void Evaluator::annotateWindows(const Call& call, std::size_t argument, const WindowCall& windows, const Block& block)
{
    const auto& name = call.function->name;
    if ((name == "rate" || name == "increase") && !block.nameDropped) {
        const auto& source = *call.arguments[argument];
        // At first the original did not know where a subquery stands.
        const bool isPlaced = m_options.semantics.placesSubqueries || unwrapParens(source).as<Subquery>() == nullptr;
        for (const auto& metric : windows.names)
            m_annotations.checkCounterName(metric, isPlaced ? placeOf(source) : 0);
    } else if (name == "quantile_over_time") {
        std::vector<std::uint64_t> results(windows.grid.steps);
        block.countSamples(results);
        for (std::size_t step = 0; step < results.size(); ++step)
            if (results[step] > 0)
                m_annotations.checkQuantile(windows.others[0].values[step], placeOfNumber(*call.arguments[0]));
    }
}

Block Evaluator::absentWindows(const Call& call, std::size_t argument, const Block& present, const Grid& grid)
{
    std::vector<std::uint64_t> counts(grid.steps);
    present.countSamples(counts);
    std::vector<double> cells(grid.steps, absentCell());
    for (std::size_t step = 0; step < grid.steps; ++step)
        if (counts[step] == 0)
            cells[step] = 1;
    Block block;
    block.append(absentLabels(unwrapParens(*call.arguments[argument])), cells);
    block.distinct = true;
    return block;
}

Status Evaluator::requireDistinct(Block& block)
{
    const auto rows = block.rows.size();
    HALAB_TRY(block.merge());
    if (block.rows.size() != rows)
        return sameLabelset();
    return {};
}

} // namespace halab::promql
