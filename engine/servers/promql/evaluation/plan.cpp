#include "promql/evaluation/plan.h"

#include "promql/functions.h"
#include "promql/native/read_adjustments.h"

#include <algorithm>

namespace halab::promql {

namespace {

/// Of a series its labels are read and written, too, which takes as long as looking at so many samples.
constexpr std::uint64_t costOfSeries = 50;

} // namespace

Plan::Plan(const tsdb::Head& head, const Expr& expr, const EngineOptions& options, const Grid& grid)
    : m_head(head)
    , m_options(options)
    , m_start(grid.start)
    , m_end(grid.end)
{
    visit(expr, {.at = {}, .interval = grid.interval, .steps = grid.steps});
    if (expr.stepInvariant)
        m_wrapped.insert(&expr);
    if (options.semantics.histograms != nullptr)
        m_countedAlone = native::findStatsOnlySelector(expr);
}

std::optional<std::int64_t> Plan::at(const TimeModifier& time) const
{
    const auto found = m_at.find(&time);
    return found == m_at.end() ? std::nullopt : std::optional(found->second);
}

void Plan::wrap(const Expr& expr, const Surroundings& around)
{
    if (around.resolved && expr.stepInvariant)
        m_wrapped.insert(&expr);
}

void Plan::visit(const Expr& expr, const Surroundings& around)
{
    m_cost += around.steps;
    if (const auto* vector = expr.as<VectorSelector>()) {
        select(*vector, 0, around);
    } else if (const auto* matrix = expr.as<MatrixSelector>()) {
        select(*matrix->selector->as<VectorSelector>(), matrix->range, around);
    } else if (const auto* subquery = expr.as<Subquery>()) {
        visitSubquery(*subquery, around);
    } else if (const auto* unary = expr.as<Unary>()) {
        visit(*unary->expr, around);
    } else if (const auto* paren = expr.as<Paren>()) {
        visit(*paren->expr, around);
    } else if (const auto* binary = expr.as<Binary>()) {
        auto inside = around;
        inside.counter = false;
        for (const auto* side : {&binary->left, &binary->right}) {
            visit(**side, inside);
            if (!expr.stepInvariant)
                wrap(**side, around);
        }
    } else if (const auto* call = expr.as<Call>()) {
        visitCall(expr, *call, around);
    } else if (const auto* aggregate = expr.as<Aggregate>()) {
        visitAggregate(*aggregate, around);
    }
}

void Plan::visitCall(const Expr& expr, const Call& call, const Surroundings& around)
{
    if (call.function->name == "info")
        return visitInfo(call, around);
    auto inside = around;
    const auto& name = call.function->name;
    inside.timestamp = name == "timestamp";
    inside.counter = name == "rate" || name == "irate" || name == "increase" || name == "resets";
    for (const auto& argument : call.arguments) {
        visit(*argument, inside);
        if (!expr.stepInvariant)
            wrap(*argument, around);
    }
}

/// The series that may give their labels: all of the info metrics, since whose are wanted is known only later.
void Plan::visitInfo(const Call& call, const Surroundings& around)
{
    using model::Matcher;
    visit(*call.arguments[0], around);
    auto& selector = m_infoSelectors[&call];
    if (call.arguments.size() > 1)
        selector.matchers = call.arguments[1]->as<VectorSelector>()->matchers;
    if (std::ranges::none_of(selector.matchers, [](const auto& m) { return m.name() == model::metricNameLabel; }))
        selector.matchers.push_back(*Matcher::make(Matcher::Type::Equal, model::metricNameLabel, "target_info"));
    select(selector, 0, around);
}

void Plan::visitAggregate(const Aggregate& aggregate, const Surroundings& around)
{
    auto inside = around;
    inside.counter = false;
    visit(*aggregate.expr, inside);
    if (!aggregate.parameter)
        return;
    // 2.42 does not look for start(), end() and what is step-invariant in a parameter.
    inside.resolved = around.resolved && m_options.semantics.preprocessesParameters;
    visit(*aggregate.parameter, inside);
    wrap(*aggregate.parameter, inside);
}

void Plan::visitSubquery(const Subquery& subquery, Surroundings around)
{
    const bool resolved = around.resolved;
    const auto noteTime = [&]() -> std::optional<std::int64_t> {
        switch (subquery.time.at) {
        case TimeModifier::At::Timestamp:
            return subquery.time.timestamp;
        case TimeModifier::At::Start:
            return resolved ? std::optional(m_start) : std::nullopt;
        case TimeModifier::At::End:
            return resolved ? std::optional(m_end) : std::nullopt;
        case TimeModifier::At::None:
            break;
        }
        return std::nullopt;
    };
    around.offset = wrappingAdd(around.offset, subquery.time.offset);
    around.range = wrappingAdd(around.range, subquery.range);
    if (const auto at = noteTime()) {
        // Its own time makes those around it of no account.
        m_at.emplace(&subquery.time, *at);
        around.offset = subquery.time.offset;
        around.range = subquery.range;
        around.at = at;
    }
    const auto step = subquery.step != 0 ? subquery.step : millisecondsOf(m_options.defaultSubqueryStep);
    constexpr std::int64_t pointsMax = 1'000'000'000; // more is heavy in any case
    const auto points
        = static_cast<std::uint64_t>(std::min(pointsMax, subquery.range / std::max<std::int64_t>(1, step)));
    m_cost += around.steps * points; // whoever takes it looks at a window of them in each step
    around.steps += points;
    around.interval = step;
    around.inSubquery = true;
    around.timestamp = false;
    visit(*subquery.expr, around);
    wrap(*subquery.expr, around);
}

namespace plan_matchers {

bool hasDotInRegex(const model::Matcher& matcher)
{
    return matcher.isRegex() && matcher.value().find('.') != std::string::npos;
}

/// As later versions read them: a dot of a regular expression is any character, also the end of a line.
std::vector<model::Matcher> withDotsForAll(const std::vector<model::Matcher>& matchers)
{
    auto out = matchers;
    for (auto& matcher : out) {
        if (hasDotInRegex(matcher))
            matcher =
                model::Matcher::make(matcher.type(), matcher.name(), "(?s:" + matcher.value() + ")").value_or(matcher);
    }
    return out;
}

} // namespace plan_matchers

void Plan::select(const VectorSelector& node, std::int64_t range, const Surroundings& around)
{
    auto start = around.at.value_or(m_start);
    auto end = around.at.value_or(m_end);
    const auto kind = node.time.at;
    if (kind != TimeModifier::At::None && (around.resolved || kind == TimeModifier::At::Timestamp)) {
        const auto at = kind == TimeModifier::At::Timestamp ? node.time.timestamp
            : kind == TimeModifier::At::Start               ? m_start
                                                            : m_end;
        m_at.emplace(&node.time, at);
        start = at;
        end = at;
    } else {
        start = wrappingSubtract(wrappingSubtract(start, around.offset), around.range);
        end = wrappingSubtract(end, around.offset);
    }
    // A selector with a time of its own is looked at once, but for those in what is not wrapped (an aggregation's
    // parameter in 2.42), and that of timestamp().
    const bool single = start == end && !around.inSubquery && (around.resolved || m_start == m_end) &&
        !(around.timestamp && (node.time.offset != 0 || m_start != m_end));
    start = wrappingSubtract(start, range == 0 ? millisecondsOf(m_options.lookback) : range);
    if (m_options.semantics.hasLeftOpenRanges) // often a whole chunk less
        start = wrappingAdd(start, 1);
    start = wrappingSubtract(start, node.time.offset);
    end = wrappingSubtract(end, node.time.offset);
    const auto samples = around.counter ? tsdb::Want::Counter : tsdb::Want::Samples;
    const auto want = range == 0 && single ? tsdb::Want::Newest : samples;
    const bool dots =
        m_options.semantics.dotMatchesNewline && std::ranges::any_of(node.matchers, plan_matchers::hasDotInRegex);
    const auto rewritten = dots ? plan_matchers::withDotsForAll(node.matchers) : std::vector<model::Matcher>();
    const auto& matchers = dots ? rewritten : node.matchers;
    const auto& selection =
        m_selections.emplace(&node, m_head.select(matchers, start, end, want, m_options.seriesOrder)).first->second;
    m_cost += selection.size() * (around.steps + costOfSeries);
    // How many steps look at the same sample.
    const auto overlap = around.steps > 1 && around.interval > 0
        ? 1 + std::min(around.steps, static_cast<std::uint64_t>(range / around.interval))
        : 1;
    if (want == samples)
        for (std::size_t i = 0; i < selection.size(); ++i)
            m_cost += selection.samplesBound(i) * overlap;
}

} // namespace halab::promql
