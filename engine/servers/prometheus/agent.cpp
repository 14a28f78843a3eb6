#include "prometheus/agent.h"

#include "base/gotext.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

constexpr std::string_view agentFlagPrefix = "storage.agent.";
constexpr std::array<std::string_view, 5> serverFlagPrefixes{
    "storage.tsdb.", "storage.remote.read-", "rules.", "alertmanager.", "query."};

bool isServerOnlyFlag(std::string_view flag)
{
    return std::ranges::any_of(serverFlagPrefixes, [&](std::string_view prefix) { return flag.starts_with(prefix); });
}

/// The paths below /api/v1 that Prometheus serves in agent mode. The rest of the API needs the storage or the rules.
constexpr std::array<std::string_view, 10> agentApiPaths{"/targets", "/targets/metadata", "/metadata", "/scrape_pools",
    "/status/config", "/status/flags", "/status/runtimeinfo", "/status/buildinfo", "/status/walreplay", "/write"};

} // namespace

Status checkModeFlags(const std::vector<std::string>& arguments, const Options& options)
{
    std::string invalidFlags;
    for (const auto& argument : arguments) {
        if (!argument.starts_with("--"))
            continue;
        auto name = argument.substr(2, argument.find('=') - 2);
        if (name.starts_with("no-"))
            name.erase(0, 3);
        if (options.agent.isOn ? isServerOnlyFlag(name) : name.starts_with(agentFlagPrefix))
            invalidFlags += (invalidFlags.empty() ? "" : " ") + goQuote("--" + name);
    }
    if (invalidFlags.empty())
        return {};
    return fail(ErrorKind::InvalidInput,
        std::string("The following flag(s) can ") + (options.agent.isOn ? "not" : "only") +
            " be used in agent mode: [" + invalidFlags + "]");
}

Status checkAgentConfig(const Config& config)
{
    const auto reject = [](const char* field) {
        return fail(ErrorKind::InvalidInput, std::string("field ") + field + " is not allowed in agent mode");
    };
    if (!config.alertmanagers.empty() || !config.alertRelabelConfigs.empty())
        return reject("alerting");
    if (!config.ruleFiles.empty())
        return reject("rule_files");
    if (!config.remoteReads.empty())
        return reject("remote_read");
    return {};
}

StorageOptions agentStorage(const Options& options)
{
    auto storage = options.storage;
    storage.path = options.agent.path;
    storage.retentionTime = options.agent.retentionMax;
    storage.retentionOld = {};
    storage.retentionSizeBytes = 0;
    return storage;
}

std::optional<http::Response> agentModeResponse(std::string_view path)
{
    constexpr std::string_view apiPrefix = "/api/v1";
    if (path == "/-/ready")
        return http::plainTextResponse(200, "Prometheus Agent is Ready.\n");
    if (path == "/-/healthy")
        return http::plainTextResponse(200, "Prometheus Agent is Healthy.\n");
    if (path == "/federate")
        return http::plainTextResponse(500, "unsupported operation with WAL-only storage\n");
    if (!path.starts_with(apiPrefix) || std::ranges::contains(agentApiPaths, path.substr(apiPrefix.size())))
        return std::nullopt;
    return http::Response{.status = 422,
        .headers = {{"Content-Type", "application/json"}},
        .body = R"({"status":"error","errorType":"execution","error":"unavailable with Prometheus Agent"})"};
}

std::int64_t oldestRetainedTimestamp(const AgentOptions& options, std::int64_t sent, Time now)
{
    const auto retentionStart = sent - options.retentionMin / std::chrono::milliseconds{1};
    return std::max({retentionStart, std::int64_t{0}, unixMilliseconds(now - options.retentionMax)});
}

void declareAgentMetrics(exposition::Registry& metrics, const tsdb::Head& head)
{
    using Values = std::vector<std::pair<exposition::LabelValues, double>>;
    metrics.collect("gauge", "prometheus_agent_active_series",
        "Number of active series being tracked by the WAL storage", {}, [&head] {
            return Values{{{}, static_cast<double>(head.stats().series)}};
        });
    metrics.collect("counter", "prometheus_agent_samples_appended_total",
        "Total number of samples appended to the storage", {"type"}, [&head] {
            return Values{{{"float"}, static_cast<double>(head.stats().samplesAppended)}};
        });
}

} // namespace halab::prometheus
