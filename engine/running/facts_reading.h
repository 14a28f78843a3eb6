#pragma once

// The two readers of factsOf(), and what they share.

#include "running/facts.h"
#include "running/metrics.h"

namespace halab::running {

void readPrometheus(const SeenServer& server, Facts& out);
void readAlertmanager(const SeenServer& server, Facts& out);

/// Nothing unless the whole page was read.
std::optional<Metrics> metricsOf(
    const SeenServer& server, const std::set<std::string_view>& wanted, std::string_view path = "/metrics");
/// Notes the page as unread unless `isRead`, which it returns.
bool noteRead(bool isRead, const std::string& path, Facts& out);
/// A configuration as a Prometheus shows it, with the empty values of relabelling that it leaves out before 3.14.
std::string withEmptyValues(const std::string& configuration);

std::optional<Time> readTime(const json::Value& value);
std::map<std::string, std::string> readTexts(const json::Value& value);
model::Labels readLabels(const json::Value& value);

/// Calls `use` with each element; a value that is no array has none.
template <class Use> void eachOf(const json::Value& array, Use use)
{
    if (const auto* items = array.array())
        for (const json::Value& item : *items)
            use(item);
}

} // namespace halab::running
