#include "observe/facts.h"

#include "base/rfc3339.h"
#include "observe/facts_reading.h"

#include <algorithm>

namespace halab::observe {

namespace {

/// Estimates the server's clock offset from its Date headers. Each header was written between the request and its
/// response, and is truncated to whole seconds, so it gives a range of possible offsets. Returns the intersection of
/// these ranges, or std::nullopt if it is empty or there is no Date header.
std::optional<ClockOffsetRange> estimateClockOffset(const ObservedServer& server)
{
    std::optional<ClockOffsetRange> out;
    for (const auto& [path, response] : server.responses) {
        if (!response.date)
            continue;
        const ClockOffsetRange range{.minOffset = *response.date - (response.requestedAt + response.latency),
            .maxOffset = *response.date + std::chrono::seconds{1} - response.requestedAt};
        if (!out)
            out = range;
        out->minOffset = std::max(out->minOffset, range.minOffset);
        out->maxOffset = std::min(out->maxOffset, range.maxOffset);
    }
    // The ranges do not overlap if a clock was set between two requests.
    return out && out->minOffset <= out->maxOffset ? out : std::nullopt;
}

} // namespace

std::optional<double> NotificationCounters::delivered() const
{
    return attempts ? std::optional(attempts->total - attempts->failed) : std::nullopt;
}

std::optional<ParsedMetrics> parseServerMetrics(
    const ObservedServer& server, const std::set<std::string_view>& metricNames, std::string_view path)
{
    const ServerResponse* response = server.findResponse(path);
    if (response == nullptr || !response->isSuccess())
        return std::nullopt;
    ParsedMetrics out(response->body, metricNames);
    return out.isComplete() ? std::optional(std::move(out)) : std::nullopt;
}

bool recordReadResult(bool isRead, const std::string& path, ServerFacts& out)
{
    if (!isRead)
        out.unreadPaths.insert(path);
    return isRead;
}

std::optional<Time> readTime(const json::Value& value)
{
    const auto time = parseRfc3339(value.text());
    return time ? std::optional(time->instant) : std::nullopt;
}

std::map<std::string, std::string> readStringMap(const json::Value& value)
{
    std::map<std::string, std::string> out;
    if (const auto* members = value.object())
        for (const auto& [name, text] : *members)
            out[name] = text.text();
    return out;
}

model::Labels readLabels(const json::Value& value)
{
    const auto texts = readStringMap(value);
    return model::Labels::from({texts.begin(), texts.end()});
}

const json::Value::Array& elementsOf(const json::Value& array)
{
    static const json::Value::Array none;
    return array.array() != nullptr ? *array.array() : none;
}

ServerFacts extractFacts(const ObservedServer& server)
{
    ServerFacts out;
    out.clockOffset = estimateClockOffset(server);
    if (server.kind == deploy::ServerKind::Prometheus)
        readPrometheusFacts(server, out);
    else if (server.kind == deploy::ServerKind::Alertmanager)
        readAlertmanagerFacts(server, out);
    return out;
}

} // namespace halab::observe
