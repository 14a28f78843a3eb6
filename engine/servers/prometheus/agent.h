#pragma once

// Agent mode (--agent): a Prometheus that scrapes and remote-writes, but serves no queries. Source: Prometheus
// cmd/prometheus/main.go, tsdb/agent/db.go.

#include "base/result.h"
#include "exposition/registry.h"
#include "host/http/message.h"
#include "prometheus/config/config.h"
#include "prometheus/flags/options.h"
#include "tsdb/head.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::prometheus {

/// Returns an error if Prometheus gets a server-only flag in agent mode, or an agent-only flag in server mode. Example:
/// `The following flag(s) can not be used in agent mode: ["--x"]`.
Status checkModeFlags(const std::vector<std::string>& arguments, const Options& options);

/// Rejects configuration that an agent does not support, e.g. `field rule_files is not allowed in agent mode`.
Status checkAgentConfig(const Config& config);

/// Returns the location and maximum retention of an agent's write-ahead log.
StorageOptions agentStorage(const Options& options);

/// Returns the response for an endpoint that is unavailable in agent mode, or std::nullopt if `path` is served
/// normally. `path` excludes the route prefix.
std::optional<http::Response> agentModeResponse(std::string_view path);

/// Returns the oldest timestamp to retain in an agent's write-ahead log, in Unix milliseconds. All remote endpoints
/// have received the samples up to the timestamp `sent`.
std::int64_t oldestRetainedTimestamp(const AgentOptions& options, std::int64_t sent, Time now);

void declareAgentMetrics(exposition::Registry& metrics, const tsdb::Head& head);

} // namespace halab::prometheus
