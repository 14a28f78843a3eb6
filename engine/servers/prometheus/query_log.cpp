#include "prometheus/query_log.h"

#include "base/json.h"
#include "base/rfc3339.h"
#include "prometheus/result_json.h"

namespace halab::prometheus {

namespace {

std::string formatLogTime(std::int64_t t) { return formatRfc3339Milli(fromUnixMilliseconds(t)); }

/// Formats the pairs as {"a":"…","b":"…"} without escaping < and >.
std::string stringObjectJson(std::initializer_list<std::pair<std::string_view, std::string_view>> members)
{
    std::string out = "{";
    for (const auto& [name, text] : members) {
        out += out.size() > 1 ? ",\"" : "\"";
        out += name;
        out += "\":" + json::quotePlain(text);
    }
    return out + "}";
}

} // namespace

QueryOrigin QueryOrigin::forClient(const std::string& ip, const std::string& method, const std::string& path)
{
    return {"httpRequest", stringObjectJson({{"clientIP", ip}, {"method", method}, {"path", path}})};
}

QueryOrigin QueryOrigin::forRuleGroup(const std::string& file, const std::string& group)
{
    return {"ruleGroup", stringObjectJson({{"file", file}, {"name", group}})};
}

QueryLog::QueryLog(Host& host, exposition::Registry& metrics, const Traits& traits)
    : m_host(host)
    , m_traits(traits)
    , m_enabledGauge(metrics.gauge("prometheus_engine_query_log_enabled", "State of the query log."))
    , m_failureCounter(
          metrics.counter("prometheus_engine_query_log_failures_total", "The number of query log failures."))
{
}

Status QueryLog::open(const std::string& file)
{
    if (file.empty()) {
        m_file.reset();
        m_enabledGauge.set(0);
        return {};
    }
    auto opened = m_host.disk().openAppend(file);
    HALAB_TRY(opened);
    m_file = std::move(*opened);
    m_enabledGauge.set(1);
    return {};
}

void QueryLog::write(const LoggedQuery& query, const promql::QueryStatistics& statistics, const std::string& error)
{
    if (!m_file)
        return;
    json::Writer params;
    params.beginObject().field("end", std::string_view(formatLogTime(query.end)));
    params.key("query").raw(json::quotePlain(query.text));
    params.field("start", std::string_view(formatLogTime(query.start))).field("step", query.step / 1000).endObject();
    json::Writer stats;
    writeStatistics(stats, statistics);

    const Time now = m_host.clock().now();
    json::Writer line;
    line.beginObject();
    const auto writeOrigin = [&] { line.key(query.origin.name).raw(query.origin.json); };
    const auto writeError = [&] {
        if (!error.empty())
            line.key("error").raw(json::quotePlain(error));
    };
    constexpr std::string_view spanId = "0000000000000000"; // the span ID when tracing is off
    if (m_traits.logsAsSlog) {
        line.field("time", std::string_view(formatRfc3339Nano(now))).field("level", "INFO");
        line.field("source", "engine.go:662").field("msg", "promql query logged");
        line.key("params").raw(params.text());
        writeError();
        line.key("stats").raw(stats.text()).field("spanID", spanId);
        writeOrigin();
    } else { // keys in alphabetical order
        writeError();
        if (query.origin.name == "httpRequest")
            writeOrigin();
        line.key("params").raw(params.text());
        if (query.origin.name != "httpRequest")
            writeOrigin();
        line.field("spanID", spanId).key("stats").raw(stats.text());
        line.field("ts", std::string_view(formatRfc3339Milli(now)));
    }
    line.endObject();
    if (const auto written = m_file->append(line.text() + "\n"); !written) {
        m_failureCounter.add();
        m_host.trace().log("error", "", "can't log query", {{"err", written.error().message}});
    }
}

} // namespace halab::prometheus
