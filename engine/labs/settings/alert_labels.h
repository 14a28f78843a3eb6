#pragma once

// Computes the labels of an alert as Prometheus does, for the drill, the export and a design's table of routes.

#include "model/labels.h"
#include "prometheus/traits.h"
#include "settings/prometheus_setup.h"

#include <string>
#include <utility>
#include <vector>

namespace halab::deploy {

struct AlertLabelSources {
    std::string alertName;
    std::vector<std::pair<std::string, std::string>> ruleLabels; ///< The values may be templates.
    model::Labels series; ///< One result of the rule's expression.
    model::Labels externalLabels;
    const prometheus::Traits* release = nullptr;
};

/// Returns the alert's labels before alert relabelling.
model::Labels makeAlertLabels(const AlertLabelSources& sources);

/// Returns the alert as each entry of `alertmanagers` sends it, unless relabelling drops it. Without such an entry,
/// returns what a plain one would send.
std::vector<model::Labels> relabelAlert(model::Labels alert, const PrometheusSetup& setup);

} // namespace halab::deploy
