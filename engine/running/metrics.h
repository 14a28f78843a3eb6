#pragma once

// The metrics of one answer of /metrics that somebody asks for.

#include "model/labels.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::running {

class Metrics {
public:
    struct Sample {
        model::Labels labels;
        double value = 0;
    };

    /// A page that ends in an error has what stands before it.
    Metrics(std::string_view page, const std::set<std::string_view>& wanted);

    bool isWhole() const { return m_isWhole; }
    const std::vector<Sample>& all(const std::string& name) const;
    std::optional<double> one(const std::string& name) const; ///< of a metric without labels
    double sum(const std::string& name) const; ///< of all its series; 0 for none
    /// By the value of a label; what several series have is added up.
    std::map<std::string, double> by(const std::string& label, const std::string& name) const;

private:
    std::map<std::string, std::vector<Sample>> m_samples;
    bool m_isWhole = false;
};

} // namespace halab::running
