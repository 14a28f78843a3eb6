#pragma once

// Parses selected metrics from one /metrics response, and looks them up by name.

#include "model/labels.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::observe {

class ParsedMetrics {
public:
    struct Sample {
        model::Labels labels;
        double value = 0;
    };

    /// Parses the metrics in `metricNames` from `body`. After a syntax error, the samples before it are retained.
    ParsedMetrics(std::string_view body, const std::set<std::string_view>& metricNames);

    /// Returns whether the response was parsed without an error.
    bool isComplete() const { return m_isComplete; }
    const std::vector<Sample>& samplesOf(const std::string& name) const;
    /// Returns the value of the metric's first series, or std::nullopt if the metric is missing. Meant for metrics
    /// without labels.
    std::optional<double> firstValue(const std::string& name) const;
    double sum(const std::string& name) const; ///< Returns the sum of all series of the metric, or 0 if there are none.
    /// Returns the sums of the metric `name`, grouped by the value of `label`.
    std::map<std::string, double> sumBy(const std::string& label, const std::string& name) const;

private:
    std::map<std::string, std::vector<Sample>> m_samples;
    bool m_isComplete = false;
};

} // namespace halab::observe
