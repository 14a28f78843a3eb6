#pragma once

// Tells which targets have the metric that an alerting rule reads, for alert_evaluator.h.

#include "settings/alert_condition.h"
#include "settings/static_targets.h"

#include <vector>

namespace halab::deploy {

/// Targets for which a rule can fire.
struct MetricSource {
    const TargetClass* targets = nullptr;
    bool isLikely = true; ///< False if nothing suggests that they have the rule's metric.
};

/// Returns the candidates for which `condition` can fire. `isRecorded` is true if it reads the results of other rules.
std::vector<MetricSource> findMetricSources(
    const std::vector<const TargetClass*>& candidates, const AlertCondition& condition, bool isRecorded);

/// Returns the known exporter that has the condition's metric if none of `targets` can be that exporter, or else
/// nullptr. A target whose program is unknown may be any exporter.
const KnownExporter* findMissingExporter(
    const std::vector<const TargetClass*>& targets, const AlertCondition& condition);

} // namespace halab::deploy
