// query, query_range, query_exemplars, format_query.

#include "prometheus/api/api.h"

#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/parser.h"
#include "promql/prettify.h"

#include <algorithm>
#include <optional>
#include <type_traits>

namespace halab::prometheus {

namespace {

constexpr std::int64_t pointsMax = 11'000;
constexpr Duration noLimit = Duration::max();

ApiError queryError(const Error& error, bool tellsWhoLeft)
{
    switch (error.kind) {
    case ErrorKind::Timeout:
        return {ApiErrorType::Timeout, error.message};
    case ErrorKind::Canceled:
        return {tellsWhoLeft ? ApiErrorType::Left : ApiErrorType::Canceled, error.message};
    case ErrorKind::Internal:
        return {ApiErrorType::Internal, error.message};
    default:
        return {ApiErrorType::Execution, error.message};
    }
}

std::expected<Duration, ApiError> timeoutOf(const ApiParameters& parameters)
{
    const std::string text = parameters.get("timeout");
    if (text.empty())
        return noLimit;
    const auto timeout = parseApiDuration(text);
    if (!timeout)
        return invalidParameter("timeout", timeout.error().message);
    return *timeout;
}

/// Of this query alone; 0 = the server's.
std::expected<Duration, ApiError> lookbackOf(const ApiParameters& parameters, const Traits& traits)
{
    const std::string text = parameters.get("lookback_delta");
    if (text.empty() || !traits.isAtLeast(v2_43))
        return Duration{};
    const auto lookback = parseApiDuration(text);
    if (!lookback)
        return badData("error parsing lookback delta duration: " + lookback.error().message);
    return std::max(*lookback, Duration{});
}

/// Prepares a query that looks as far back as it is told.
template <class Prepare> auto withLookback(promql::Engine& engine, Duration lookback, const Prepare& prepare)
{
    const Duration usual = engine.options().lookback;
    engine.options().lookback = lookback > Duration{} ? lookback : usual;
    auto query = prepare();
    engine.options().lookback = usual;
    return query;
}

/// The first series of an answer that has more; nothing where all of them stay.
std::optional<promql::QueryValue> cutTo(std::size_t limit, const promql::QueryValue& value)
{
    const auto cut = [limit](const auto& list) -> std::optional<promql::QueryValue> {
        if (limit == 0 || list.size() <= limit)
            return std::nullopt;
        return std::decay_t<decltype(list)>(list.begin(), list.begin() + static_cast<std::ptrdiff_t>(limit));
    };
    if (const auto* vector = std::get_if<promql::Vector>(&value))
        return cut(*vector);
    if (const auto* matrix = std::get_if<promql::Matrix>(&value))
        return cut(*matrix);
    return std::nullopt;
}

/// annotationFields() of an answer that was cut.
std::string withTruncation(std::string fields)
{
    constexpr std::string_view warnings = R"(,"warnings":[)";
    if (!fields.starts_with(warnings))
        return truncatedFields + fields;
    return fields.insert(warnings.size(), R"("results truncated due to limit",)");
}

void collectSelectors(const promql::Expr& expr, std::vector<std::vector<model::Matcher>>& sets)
{
    if (const auto* selector = expr.as<promql::VectorSelector>())
        sets.push_back(selector->matchers);
    for (const promql::ExprPtr* child : promql::childrenOf(expr))
        if (*child)
            collectSelectors(**child, sets);
}

} // namespace

std::expected<QueryPlan, ApiError> Api::planInstant(const ApiParameters& parameters) const
{
    const Traits& traits = m_sources.services.options.traits();
    HALAB_TRY(parameters.limit(302));
    const auto t = parameters.time("time", apiTimeOf(m_sources.services.host.clock().now()));
    HALAB_TRY(t);
    const auto limit = timeoutOf(parameters);
    HALAB_TRY(limit);
    const auto lookback = lookbackOf(parameters, traits);
    HALAB_TRY(lookback);
    const auto expr = promql::parseExpr(parameters.get("query"), m_sources.services.semantics());
    if (!expr)
        return invalidParameter("query", expr.error().message);
    Services& services = m_sources.services;
    return QueryPlan{[&services, expr = *expr, at = t->queryMilliseconds(), lookback = *lookback] {
                         return withLookback(services.engine, lookback,
                             [&] { return services.engine.prepareInstant(services.head, expr, at); });
                     },
        {parameters.get("query"), t->queryMilliseconds(), t->queryMilliseconds(), 0, {}}, *limit};
}

std::expected<QueryPlan, ApiError> Api::planRange(const ApiParameters& parameters) const
{
    HALAB_TRY(parameters.limit(302));
    const auto start = parseApiTime(parameters.get("start"));
    if (!start)
        return invalidParameter("start", start.error().message);
    const auto end = parseApiTime(parameters.get("end"));
    if (!end)
        return invalidParameter("end", end.error().message);
    if (end->isBefore(*start))
        return invalidParameter("end", "end timestamp must not be before start time");
    const auto step = parseApiDuration(parameters.get("step"));
    if (!step)
        return invalidParameter("step", step.error().message);
    if (*step <= Duration{})
        return invalidParameter(
            "step", "zero or negative query resolution step widths are not accepted. Try a positive integer");
    if (end->since(*start) / *step > pointsMax)
        return badData("exceeded maximum resolution of 11,000 points per timeseries. Try decreasing the query "
                       "resolution (?step=XX)");
    const auto limit = timeoutOf(parameters);
    HALAB_TRY(limit);
    const auto lookback = lookbackOf(parameters, m_sources.services.options.traits());
    HALAB_TRY(lookback);
    auto semantics = m_sources.services.semantics();
    semantics.queryStep = seconds(*step);
    semantics.queryRange = seconds(end->since(*start));
    const auto expr = promql::parseExpr(parameters.get("query"), semantics);
    const auto wrong = [this](std::string message) {
        const bool namesParameter = m_sources.services.options.traits().namesInvalidRangeParameter;
        return namesParameter ? invalidParameter("query", message) : badData(std::move(message));
    };
    if (!expr)
        return wrong(expr.error().message);
    const promql::ValueType type = promql::valueType(**expr);
    if (type != promql::ValueType::Scalar && type != promql::ValueType::Vector)
        return wrong("invalid expression type \"" + std::string(promql::documentedType(type))
            + "\" for range query, must be Scalar or instant Vector");
    const std::int64_t stepMs = *step / std::chrono::milliseconds{1};
    if (stepMs == 0) // the original's step has no milliseconds either, and it divides by them
        return std::unexpected(
            ApiError{ApiErrorType::Execution, "unexpected error: runtime error: integer divide by zero"});
    Services& services = m_sources.services;
    return QueryPlan{
        [&services, expr = *expr, from = start->queryMilliseconds(), to = end->queryMilliseconds(), stepMs,
            lookback = *lookback] {
            return withLookback(services.engine, lookback,
                [&] { return services.engine.prepareRange(services.head, expr, from, to, stepMs); });
        },
        {parameters.get("query"), start->queryMilliseconds(), end->queryMilliseconds(), stepMs, {}}, *limit};
}

QueryRunner::Render Api::renderer(const http::Request& request, const ApiParameters& parameters)
{
    return [coding = acceptedCoding(request.headers.value("Accept-Encoding")), text = parameters.get("query"),
               withStatistics = !parameters.get("stats").empty(), limit = parameters.limit(302).value_or(0),
               tellsWhoLeft = parameters.traits().isAtLeast(v2_43)](
               const Result<promql::QueryValue>& value, const promql::Query* query) {
        const auto cut = value ? cutTo(limit, *value) : std::nullopt;
        const auto annotations = [&] {
            auto fields = annotationFields(query->annotations(), text);
            return cut ? withTruncation(std::move(fields)) : fields;
        };
        http::Response response = value
            ? apiResponse(
                  queryResultJson(cut ? *cut : *value, withStatistics ? &query->statistics() : nullptr), annotations())
            : apiResponse(std::unexpected(queryError(value.error(), tellsWhoLeft)));
        compress(response, coding);
        return response;
    };
}

ApiResult Api::formatQuery(const ApiParameters& parameters, const http::PathParameters&) const
{
    const auto expr = promql::parseExpr(parameters.get("query"), m_sources.services.semantics());
    if (!expr)
        return invalidParameter("query", expr.error().message);
    return json::quote(promql::prettify(**expr));
}

ApiResult Api::queryExemplars(const ApiParameters& parameters, const http::PathParameters&) const
{
    const auto start = parameters.time("start", apiTimeMin);
    HALAB_TRY(start);
    const auto end = parameters.time("end", apiTimeMax);
    HALAB_TRY(end);
    if (end->isBefore(*start))
        return badData("end timestamp must not be before start timestamp");
    const auto expr = promql::parseExpr(parameters.get("query"), m_sources.services.semantics());
    if (!expr)
        return badData(expr.error().message);
    std::vector<std::vector<model::Matcher>> sets;
    collectSelectors(**expr, sets);
    if (sets.empty())
        return std::string();
    const tsdb::Head& head = m_sources.services.head;
    json::Writer out;
    out.beginArray();
    for (const auto& [series, exemplars] : head.exemplars().select(sets, start->milliseconds(), end->milliseconds())) {
        out.beginObject().key("seriesLabels");
        writeLabels(out, series);
        out.key("exemplars").beginArray();
        for (const tsdb::Exemplar& exemplar : exemplars) {
            std::string value, time;
            appendSampleValue(value, exemplar.v);
            appendSampleTime(time, exemplar.t);
            out.beginObject().key("labels");
            writeLabels(out, exemplar.labels);
            out.field("value", std::string_view(value)).key("timestamp").raw(time).endObject();
        }
        out.endArray().endObject();
    }
    out.endArray();
    return out.take();
}

} // namespace halab::prometheus
