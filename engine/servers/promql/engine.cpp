#include "promql/engine.h"

#include "promql/evaluation/evaluator.h"
#include "promql/go_sort.h"

#include <algorithm>

namespace halab::promql {

namespace engine_results {

Status checkHeight(const Expr& expr, const EngineOptions& options)
{
    if (expr.height <= options.depthMax)
        return {};
    return fail(ErrorKind::Limit, "expression is nested too deeply");
}

void limit(StopFlag& stop, const EngineOptions& options)
{
    if (options.stopwatch && options.timeout > Duration{})
        stop.limit(options.stopwatch, options.timeout);
}

Vector toVector(const Block& block, std::int64_t t)
{
    Vector vector;
    vector.reserve(block.rows.size());
    for (const auto& row : block.rows)
        vector.push_back({block.metric(row), {t, block.values[row.at]}});
    return vector;
}

void sort(Matrix& matrix)
{
    // The algorithm decides the order of equal series, which label_join can return in 2.53.
    goSort(matrix, [](const Series& a, const Series& b) { return a.metric < b.metric; });
}

Matrix toMatrix(Block block, const Grid& grid)
{
    block.settleNames();
    Matrix matrix;
    matrix.reserve(block.rows.size());
    for (auto& row : block.rows) {
        matrix.push_back({std::move(row.metric), {}});
        auto& points = matrix.back().points;
        points.reserve(row.count);
        auto step = row.first;
        for (const double cell : block.cells(row)) {
            if (!isAbsent(cell))
                points.push_back({grid.time(step), cell});
            ++step;
        }
    }
    return matrix;
}

} // namespace engine_results

struct Query::Impl {
    Impl(
        const tsdb::Head& head, ExprPtr expression, const EngineOptions& engineOptions, const Grid& steps, bool isRange)
        : expr(std::move(expression))
        , options(engineOptions)
        , grid(steps)
        , range(isRange)
        , begun(now())
        , plan(head, *expr, options, grid)
    {
        statistics.timings.queryPreparation = now() - begun;
    }

    Duration now() const { return options.stopwatch ? options.stopwatch() : Duration{}; }

    Result<QueryValue> evaluate(const StopFlag& stop);
    Result<QueryValue> evaluateWith(Evaluator& evaluator);
    void noteSamples(const Evaluator& evaluator, const std::vector<std::int64_t>& perStep);

    ExprPtr expr;
    EngineOptions options;
    Grid grid;
    bool range;
    Duration begun;
    Plan plan;
    QueryStatistics statistics;
    Annotations annotations;
};

Result<QueryValue> Query::Impl::evaluateWith(Evaluator& evaluator)
{
    using namespace engine_results;
    const auto& inner = unwrapParens(*expr);
    const auto innerBegun = now();
    if (const auto* text = inner.as<StringLiteral>()) {
        // Never changes, and at first the original unwraps no parentheses there.
        if (&inner != expr.get() && !options.semantics.unwrapsStrings)
            return fail(ErrorKind::InvalidInput,
                "unexpected result in StepInvariantExpr evaluation: *parser.StepInvariantExpr");
        return StringValue{grid.start, text->value};
    }
    if (expr->type == ValueType::Matrix) {
        auto matrix = evaluator.evaluateMatrix(inner, grid);
        statistics.timings.innerEval = now() - innerBegun;
        HALAB_TRY(matrix);
        // In parentheses the original takes what is the same at all steps for a vector, and complains.
        if (&inner != expr.get() && expr->stepInvariant &&
            std::any_of(matrix->begin(), matrix->end(), [](const Series& series) { return series.points.size() != 1; }))
            return fail(ErrorKind::InvalidInput, "unexpected number of samples");
        engine_results::sort(*matrix); // in whatever order its series were found
        return std::move(*matrix);
    }
    auto block = evaluator.evaluate(*expr, grid);
    statistics.timings.innerEval = now() - innerBegun;
    HALAB_TRY(block);
    if (range) {
        auto matrix = toMatrix(std::move(*block), grid);
        const auto sortBegun = now();
        engine_results::sort(matrix);
        statistics.timings.resultSort = now() - sortBegun;
        return matrix;
    }
    if (expr->type == ValueType::Scalar)
        return ScalarValue{grid.start, block->values.front()};
    return toVector(*block, grid.start);
}

void Query::Impl::noteSamples(const Evaluator& evaluator, const std::vector<std::int64_t>& perStep)
{
    statistics.samples.totalQueryable = evaluator.samplesGiven();
    statistics.samples.peak = evaluator.account().peak();
    for (std::size_t step = 0; step < perStep.size(); ++step)
        statistics.samples.perStep.push_back({grid.time(step), perStep[step]});
}

Result<QueryValue> Query::Impl::evaluate(const StopFlag& stop)
{
    const auto evalBegun = now();
    Evaluator evaluator(plan, options, stop);
    std::vector<std::int64_t> perStep(options.perStepStatistics ? grid.steps : 0);
    if (options.perStepStatistics)
        evaluator.countByStep(perStep);
    auto value = evaluateWith(evaluator);
    noteSamples(evaluator, perStep);
    annotations = evaluator.takeAnnotations();
    if (!options.semantics.separatesInfos)
        annotations.joinInfos();
    // Preparation was before, but belongs to it.
    statistics.timings.evalTotal = now() - evalBegun + statistics.timings.queryPreparation;
    statistics.timings.execTotal = statistics.timings.evalTotal;
    return value;
}

Query::Query(std::unique_ptr<Impl> impl)
    : m_impl(std::move(impl))
{
}
Query::Query(Query&&) noexcept = default;
Query& Query::operator=(Query&&) noexcept = default;
Query::~Query() = default;

std::uint64_t Query::cost() const { return m_impl->plan.cost(); }
QueryStatistics& Query::statistics() { return m_impl->statistics; }
const QueryStatistics& Query::statistics() const { return m_impl->statistics; }
const Annotations& Query::annotations() const { return m_impl->annotations; }
Result<QueryValue> Query::run(const StopFlag& stop) { return m_impl->evaluate(stop); }

Result<Query> Engine::prepareInstant(const tsdb::Head& head, ExprPtr expr, std::int64_t t) const
{
    HALAB_TRY(engine_results::checkHeight(*expr, m_options));
    return Query(std::make_unique<Query::Impl>(head, std::move(expr), m_options, Grid{.start = t, .end = t}, false));
}

Result<Query> Engine::prepareRange(
    const tsdb::Head& head, ExprPtr expr, std::int64_t start, std::int64_t end, std::int64_t step) const
{
    if (expr->type != ValueType::Scalar && expr->type != ValueType::Vector)
        return fail(ErrorKind::InvalidInput,
            "invalid expression type \"" + std::string(documentedType(expr->type)) +
                "\" for range query, must be Scalar or instant Vector");
    HALAB_TRY(engine_results::checkHeight(*expr, m_options));
    if (step <= 0)
        return fail(ErrorKind::InvalidInput, "zero or negative query resolution step widths are not accepted");
    if (end < start)
        return fail(ErrorKind::InvalidInput, "end timestamp must not be before start time");
    const auto steps =
        (static_cast<std::uint64_t>(end) - static_cast<std::uint64_t>(start)) / static_cast<std::uint64_t>(step) + 1;
    const Grid grid{.start = start, .interval = step, .steps = static_cast<std::size_t>(steps), .end = end};
    return Query(std::make_unique<Query::Impl>(head, std::move(expr), m_options, grid, true));
}

Result<QueryValue> Engine::instant(const tsdb::Head& head, const Expr& expr, std::int64_t t) const
{
    auto query = prepareInstant(head, ExprPtr(ExprPtr(), &expr), t); // not owned: it outlives the call
    HALAB_TRY(query);
    StopFlag stop;
    engine_results::limit(stop, m_options);
    return query->run(stop);
}

Result<Matrix> Engine::range(
    const tsdb::Head& head, const Expr& expr, std::int64_t start, std::int64_t end, std::int64_t step) const
{
    auto query = prepareRange(head, ExprPtr(ExprPtr(), &expr), start, end, step);
    HALAB_TRY(query);
    StopFlag stop;
    engine_results::limit(stop, m_options);
    auto value = query->run(stop);
    HALAB_TRY(value);
    return std::get<Matrix>(std::move(*value));
}

} // namespace halab::promql
