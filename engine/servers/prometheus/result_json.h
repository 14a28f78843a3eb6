#pragma once

// Formats sample values and query results as the JSON of API v1. The query log uses the same format for its statistics.

#include "base/json.h"
#include "model/labels.h"
#include "promql/query.h"

#include <cstdint>
#include <string>

namespace halab::prometheus {

/// Appends `value` as Prometheus' API formats it, without the quotes: 1, 1.5e-07, NaN, +Inf.
void appendSampleValue(std::string& out, double value);
/// Appends the millisecond timestamp `t` in seconds, such as "1795343793.700" or "0".
void appendSampleTime(std::string& out, std::int64_t t);
/// Appends `labels` to `out` as a JSON object, such as {"a":"b"}.
void appendLabels(std::string& out, const model::Labels& labels);
void writeLabels(json::Writer& out, const model::Labels& labels);
/// Formats a query result as {"resultType":…,"result":…}, with "stats" unless `statistics` is nullptr.
std::string queryResultJson(const promql::QueryValue& value, const promql::QueryStatistics* statistics = nullptr);
/// Writes the statistics as {"timings":{…},"samples":{…}}.
void writeStatistics(json::Writer& json, const promql::QueryStatistics& statistics);

} // namespace halab::prometheus
