// What targets said about their metrics in HELP, TYPE and UNIT lines.

#include "prometheus/api/api.h"
#include "promql/parser.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>

namespace halab::prometheus {

namespace {

/// -1 where it is missing.
std::expected<long long, ApiError> readLimit(const ApiParameters& parameters, const char* name = "limit")
{
    const std::string text = parameters.get(name);
    if (text.empty())
        return -1;
    if (const auto limit = goInteger(text))
        return *limit;
    return badData(std::string(name) + " must be a number");
}

void writeMetadata(json::Writer& out, const MetricMetadata& metadata)
{
    out.field("type", metadata.type).field("help", metadata.help).field("unit", metadata.unit);
}

/// Of one family, or of all where none is named.
template <class Use>
void eachMetadata(const ScrapeCache& cache, const std::string& metric, Use use)
{
    if (metric.empty()) {
        for (const auto& [name, metadata] : cache.metadata())
            use(name, metadata);
    } else if (const auto known = cache.metadata().find(metric); known != cache.metadata().end()) {
        use(metric, known->second);
    }
}

} // namespace

/// The original walks over hash maps; here names and what is said of them are sorted.
ApiResult Api::metadata(const ApiParameters& parameters, const http::PathParameters&) const
{
    const auto limit = readLimit(parameters);
    if (!limit)
        return std::unexpected(limit.error());
    const Traits& traits = m_sources.services.options.traits();
    const auto perMetric =
        traits.isAtLeast(v2_46) ? readLimit(parameters, "limit_per_metric") : std::expected<long long, ApiError>(-1);
    HALAB_TRY(perMetric);
    const auto isBefore = [](const MetricMetadata& a, const MetricMetadata& b) {
        return std::tie(a.type, a.help, a.unit) < std::tie(b.type, b.help, b.unit);
    };
    std::map<std::string, std::set<MetricMetadata, decltype(isBefore)>> families;
    for (const auto& [name, pool] : m_sources.scrapes.pools())
        for (const ScrapeLoop* loop : pool->activeLoops())
            eachMetadata(*loop->cache(), parameters.get("metric"),
                [&](const std::string& metric, const MetricMetadata& metadata) {
                    families.try_emplace(metric, isBefore).first->second.insert(metadata);
                });
    json::Writer out;
    out.beginObject();
    long long written = 0;
    for (const auto& [metric, known] : families) {
        if (*limit >= 0 && written++ >= *limit)
            break;
        out.key(metric).beginArray();
        long long writtenOfMetric = 0;
        for (const MetricMetadata& metadata : known) {
            if (perMetric && *perMetric > 0 && ++writtenOfMetric > *perMetric)
                break;
            out.beginObject();
            if (traits.isAtLeast(v2_50))
                out.field("type", metadata.type).field("unit", metadata.unit).field("help", metadata.help);
            else
                writeMetadata(out, metadata);
            out.endObject();
        }
        out.endArray();
    }
    return out.endObject().take();
}

/// As in the original, the limit counts entries and is asked once a target.
ApiResult Api::targetMetadata(const ApiParameters& parameters, const http::PathParameters&) const
{
    const auto limit = readLimit(parameters);
    if (!limit)
        return std::unexpected(limit.error());
    std::vector<model::Matcher> matchers;
    if (const std::string text = parameters.get("match_target"); !text.empty()) {
        auto parsed = promql::parseMetricSelector(text, m_sources.services.semantics());
        if (!parsed)
            return invalidParameter("match_target", parsed.error().message);
        matchers = std::move(*parsed);
    }
    const std::string wanted = parameters.get("metric");
    long long written = 0;
    json::Writer out;
    out.beginArray();
    for (const auto& [name, pool] : m_sources.scrapes.pools()) {
        for (const ScrapeLoop* loop : pool->activeLoops()) {
            if (*limit >= 0 && written >= *limit)
                break;
            const model::Labels& target = loop->target()->publicLabels;
            if (!model::matchesAll(matchers, target))
                continue;
            eachMetadata(*loop->cache(), wanted, [&](const std::string& metric, const MetricMetadata& metadata) {
                out.beginObject().key("target");
                writeLabels(out, target);
                if (wanted.empty())
                    out.field("metric", metric);
                writeMetadata(out, metadata);
                out.endObject();
                ++written;
            });
        }
    }
    return out.endArray().take();
}

} // namespace halab::prometheus
