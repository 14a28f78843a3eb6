#include "prometheus/rules/heartbeat.h"

#include "base/ascii.h"
#include "promql/engine.h"
#include "promql/functions.h"

#include <algorithm>
#include <array>
#include <string>

namespace halab::prometheus {

namespace {

constexpr auto heartbeatNames =
    std::to_array<std::string_view>({"watchdog", "deadmansswitch", "deadmanswitch", "deadman", "heartbeat"});

std::string normalizeAlertName(std::string_view text)
{
    std::string out = lowerAscii(std::string(text));
    std::erase_if(out, [](char c) { return c == '_' || c == '-'; });
    return out;
}

/// What the result of an expression depends on.
struct ExpressionInputs {
    std::vector<const promql::VectorSelector*> selectorsOfUp = {};
    bool readsClock = false, readsPast = false;
    bool readsUnavailableData = false; ///< Another metric, or a subquery, whose cost has no useful limit.
};

void collectInputs(const promql::Expr& expr, ExpressionInputs& out)
{
    constexpr int heightMax = 100;
    if (expr.height > heightMax || expr.as<promql::Subquery>() != nullptr) {
        out.readsUnavailableData = true;
        return;
    }
    if (const auto* range = expr.as<promql::MatrixSelector>()) {
        out.readsPast = true;
        return collectInputs(*range->selector, out);
    }
    if (const auto* selector = expr.as<promql::VectorSelector>(); selector != nullptr && selector->name == "up") {
        out.selectorsOfUp.push_back(selector);
        out.readsPast = out.readsPast || selector->time.offset != 0;
    } else if (selector != nullptr) {
        out.readsUnavailableData = true;
    }
    if (const auto* call = expr.as<promql::Call>())
        out.readsClock = out.readsClock || call->arguments.empty() || call->function->name == "timestamp";
    for (const promql::ExprPtr* child : promql::childrenOf(expr))
        collectInputs(**child, out);
}

/// Evenly spaced moments, in milliseconds since the epoch.
struct EvaluationTimes {
    std::int64_t start = 0, step = 0, count = 0;
};

constexpr std::int64_t minuteMs = 60'000, dayMs = 1440 * minuteMs;
constexpr std::int64_t year2000Ms = 946'684'800'000;

/// Returns the number of `times` at which the most persistent series of the result exists. An error counts as 0.
std::int64_t countFiringTimes(const promql::Expr& expr, const tsdb::Head& head, const EvaluationTimes& times)
{
    const promql::Engine engine({.semantics = promql::Semantics::newest()});
    const auto result = engine.range(head, expr, times.start, times.start + (times.count - 1) * times.step, times.step);
    std::int64_t out = 0;
    for (std::size_t i = 0; result && i < result->size(); ++i)
        out = std::max<std::int64_t>(out, std::ssize((*result)[i].points));
    return out;
}

bool firesAtAllTimes(const promql::Expr& expr)
{
    // Each minute of a day, each day of four years, and about each month of a century.
    constexpr std::array schedules{EvaluationTimes{year2000Ms, minuteMs, 1440},
        EvaluationTimes{year2000Ms, dayMs, 1461}, EvaluationTimes{year2000Ms, 30 * dayMs, 1218}};
    const tsdb::Head empty;
    return std::ranges::all_of(
        schedules, [&](const EvaluationTimes& times) { return countFiringTimes(expr, empty, times) == times.count; });
}

constexpr EvaluationTimes singleEvaluation{year2000Ms, minuteMs, 1};

/// Returns the series `up` of those `targets` that the expression selects.
std::vector<model::Labels> selectUpSeries(std::vector<model::Labels> targets, const ExpressionInputs& inputs)
{
    std::erase_if(targets, [&](const model::Labels& target) {
        return std::ranges::none_of(inputs.selectorsOfUp, [&](const promql::VectorSelector* selector) {
            return std::ranges::all_of(selector->matchers, [&](const model::Matcher& matcher) {
                return matcher.name() == model::metricNameLabel || matcher.matches(target);
            });
        });
    });
    for (model::Labels& labels : targets)
        labels.set(model::metricNameLabel, "up");
    return targets;
}

/// Returns true if `expr` fires after all of `series` have had `value` for `minutes`.
bool firesWithValue(const promql::Expr& expr, const std::vector<model::Labels>& series, double value, int minutes)
{
    tsdb::Head head;
    for (std::int64_t t = singleEvaluation.start - minutes * minuteMs; t <= singleEvaluation.start; t += minuteMs) {
        tsdb::Appender appender(head);
        for (const model::Labels& labels : series)
            appender.append(0, labels, t, value);
        (void)appender.commit(); // a head without a log cannot fail
    }
    return countFiringTimes(expr, head, singleEvaluation) > 0;
}

} // namespace

bool isHeartbeat(const promql::Expr* expr, const TargetLabelSource& targets)
{
    ExpressionInputs inputs{.readsUnavailableData = expr == nullptr};
    if (expr != nullptr)
        collectInputs(*expr, inputs);
    const bool readsUp = !inputs.selectorsOfUp.empty();
    if (inputs.readsUnavailableData || (readsUp && (inputs.readsClock || !targets)))
        return false;
    if (inputs.readsClock)
        return firesAtAllTimes(*expr);
    const bool firesWithoutData = countFiringTimes(*expr, tsdb::Head(), singleEvaluation) > 0;
    if (!readsUp || firesWithoutData)
        return !readsUp && firesWithoutData;
    const auto series = selectUpSeries(targets(), inputs);
    const int minutes = inputs.readsPast ? 60 : 0;
    return !firesWithValue(*expr, series, 0, minutes) && firesWithValue(*expr, series, 1, minutes);
}

bool hasHeartbeatName(std::string_view alertName)
{
    return std::ranges::contains(heartbeatNames, normalizeAlertName(alertName));
}

bool mentionsHeartbeat(std::string_view text)
{
    return std::ranges::any_of(heartbeatNames,
        [normalized = normalizeAlertName(text)](std::string_view name) { return normalized.contains(name); });
}

} // namespace halab::prometheus
