#pragma once

// Internal to extractFacts(): the readers for Prometheus and Alertmanager, and their shared helpers.

#include "observe/facts.h"
#include "observe/metrics.h"

namespace halab::observe {

void readPrometheusFacts(const ObservedServer& server, ServerFacts& out);
void readAlertmanagerFacts(const ObservedServer& server, ServerFacts& out);

/// Parses the given metrics from the server's response for `path`. Returns std::nullopt if the request failed or the
/// response could not be parsed completely.
std::optional<ParsedMetrics> parseServerMetrics(
    const ObservedServer& server, const std::set<std::string_view>& metricNames, std::string_view path = "/metrics");
/// Adds `path` to `out.unreadPaths` unless `isRead`. Returns `isRead`.
bool recordReadResult(bool isRead, const std::string& path, ServerFacts& out);
/// Returns `configuration` with the empty values of its relabel rules restored. Before 3.14, Prometheus' API omits
/// them.
std::string restoreEmptyRelabelValues(const std::string& configuration);

/// Parses an RFC 3339 string. Returns std::nullopt for any other value.
std::optional<Time> readTime(const json::Value& value);
std::map<std::string, std::string> readStringMap(const json::Value& value);
model::Labels readLabels(const json::Value& value);

/// Returns the elements of `array`, or an empty vector if the value is not an array.
const json::Value::Array& elementsOf(const json::Value& array);

} // namespace halab::observe
