#pragma once

// Predicts which alerts the rules of one Prometheus fire, and the labels with which it sends them. A design's table,
// an export's documents, `halab check` and the drill's test alerts all take their alerts from here.

#include "model/labels.h"
#include "prometheus/relabel/relabel.h"
#include "prometheus/traits.h"
#include "settings/alert_condition.h"
#include "settings/metric_sources.h"
#include "settings/static_targets.h"

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::deploy {

/// The value of a label that only a metric or a variable could tell. A label that is derived from it gets it too.
inline constexpr char unknownLabelValue[] = "\x01";

/// The `labels` of a rule. The values may be templates.
using RuleLabels = std::vector<std::pair<std::string, std::string>>;

/// One result of a rule's expression.
struct FiringSeries {
    const TargetClass* targets = nullptr; ///< One of AlertEvaluator::targets, or nullptr if none has the metric.
    bool isLikely = true; ///< False if nothing suggests that these targets have the rule's metric.
    model::Labels labels = {};
};

/// A Prometheus, as far as it decides which alerts fire and which labels they get.
struct AlertEvaluator {
    std::vector<const TargetClass*> targets = {};
    bool areTargetsComplete = false; ///< True if `targets` supply all scraped series, with these labels.
    std::set<std::string> recordedMetrics = {};
    model::Labels externalLabels = {};
    /// For each entry of `alertmanagers`, the global alert_relabel_configs followed by its own.
    std::vector<prometheus::RelabelConfigs> relabellings = {};
    const prometheus::Traits* release = nullptr; ///< Needed only for templates.

    /// Sets `relabellings` from a loaded configuration or from a PrometheusSetup. `own` selects an entry's rules.
    void setRelabellings(const prometheus::RelabelConfigs& global, const auto& entries, auto own)
    {
        relabellings.assign(entries.size(), global);
        for (std::size_t i = 0; i < entries.size(); ++i)
            relabellings[i].append_range((entries[i].*own));
    }

    /// Returns true if a selector for `metric` may find series that a rule has written, whose labels are not a
    /// target's.
    bool readsRuleResults(const std::string& metric) const;
    /// Returns false if the results of `condition` may have other labels than findSeries() predicts.
    bool isExact(const AlertCondition& condition) const;
    /// Returns the targets that have the metric of `condition`, also if it tests for its absence.
    std::vector<MetricSource> findTargets(const AlertCondition& condition) const;
    /// Returns a series for each class of targets for which `condition` can fire. If there is none, returns one without
    /// targets, or nothing if the condition can never fire.
    std::vector<FiringSeries> findSeries(const AlertCondition& condition) const;
    /// Returns the alert that a rule makes of `series`, once for each of `relabellings` that keeps it.
    std::vector<model::Labels> send(
        const std::string& alertName, const RuleLabels& ruleLabels, const model::Labels& series) const;
};

/// Returns an evaluator with the recording rules and the relabelling of `setup`, and without targets.
AlertEvaluator makeAlertEvaluator(const PrometheusSetup& setup);

} // namespace halab::deploy
