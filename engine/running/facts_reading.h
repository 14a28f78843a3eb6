#pragma once

// Internal to extractFacts(): the readers for Prometheus and Alertmanager, and their shared helpers.

#include "running/facts.h"
#include "running/metrics.h"

namespace halab::running {

void readPrometheus(const SeenServer& server, Facts& out);
void readAlertmanager(const SeenServer& server, Facts& out);

/// Parses the given metrics from the server's response for `path`. Returns std::nullopt if the request failed or the
/// response could not be parsed completely.
std::optional<Metrics> metricsOf(
    const SeenServer& server, const std::set<std::string_view>& wanted, std::string_view path = "/metrics");
/// Adds `path` to `out.unreadPaths` unless `isRead`. Returns `isRead`.
bool noteRead(bool isRead, const std::string& path, Facts& out);
/// Returns a configuration from Prometheus' API with the empty relabelling values that it omits before 3.14.
std::string withEmptyValues(const std::string& configuration);

/// Parses an RFC 3339 string. Returns std::nullopt for any other value.
std::optional<Time> readTime(const json::Value& value);
std::map<std::string, std::string> readTexts(const json::Value& value);
model::Labels readLabels(const json::Value& value);

/// Calls `visitor` with each element of `array`. Does nothing if the value is not an array.
template <class Use> void eachOf(const json::Value& array, Use use)
{
    if (const auto* items = array.array())
        for (const json::Value& item : *items)
            use(item);
}

} // namespace halab::running
