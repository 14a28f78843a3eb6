#pragma once

#include "base/time.h"
#include "exposition/registry.h"
#include "prometheus/storage/append_metrics.h"

#include <string>

namespace halab::prometheus {

/// The families about one group of rules; label rule_group is "FILE;NAME".
struct RuleMetrics {
    RuleMetrics(exposition::Registry& registry, const std::string& group);
    /// Drops the group's series.
    static void remove(exposition::Registry& registry, const std::string& group);

    /// How long it took to find the alerts of before a restart, and all rules of the last evaluation together. Later
    /// releases say so.
    static void restored(exposition::Registry& registry, const std::string& group, Duration took);
    static void evaluatedIn(exposition::Registry& registry, const std::string& group, Duration rulesTook);

    /// Of the templates in labels and annotations of all alerts; there from the start.
    static void templatesExpanded(exposition::Registry& registry, std::size_t all, std::size_t failed);

    AppendMetrics appends;
    exposition::Scalar& evaluations;
    exposition::Scalar& failures;
    exposition::Scalar& iterations;
    exposition::Scalar& missed;
    exposition::Scalar& lastDuration;
    exposition::Scalar& lastTimestamp;
    exposition::Scalar& lastSamples;
    exposition::Scalar& interval;
    exposition::Scalar& rules;
    exposition::Summary& groupDuration; ///< of all groups together
    exposition::Summary& ruleDuration;
};

} // namespace halab::prometheus
