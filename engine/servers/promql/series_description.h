#pragma once

// Series descriptions: how test scripts and rule unit tests write a series and its samples, for example
// `http_requests_total{job="api"} 0+10x5 _ stale 7`. Source: Prometheus 2.42 promql/parser, series_description.

#include "model/labels.h"
#include "promql/parser.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::promql {

/// Values of one description. (The original stops only when its memory is full.)
inline constexpr std::size_t seriesValuesMax = 10'000'000;

struct SeriesDescription {
    model::Labels labels;
    /// A label that is written twice; the storage refuses such a series.
    std::optional<std::string> duplicate;
    std::vector<std::optional<double>> values; ///< none: no sample at this step
};

/// Words are the original's: `1:22: parse error: unexpected " " in series values` (faultText).
std::expected<SeriesDescription, ParseFault> parseSeriesDescription(std::string_view text, const Semantics& semantics);

/// A metric alone, `foo{a="b"}`, as its labels in order; nothing at all is the metric without labels. As in the
/// original, empty labels stay where the metric has no name in front of the braces.
Result<std::vector<model::Labels::Pair>> parseMetric(std::string_view text, const Semantics& semantics);

} // namespace halab::promql
