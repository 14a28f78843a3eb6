#pragma once

// Predicts the labels with which Prometheus sends an alert. A design's table, an export's documents, `halab check` and
// the drill's test alerts all take them from here.

#include "model/labels.h"
#include "prometheus/relabel/relabel.h"
#include "prometheus/traits.h"

#include <string>
#include <utility>
#include <vector>

namespace halab::deploy {

/// The value of a label that only a metric or a variable could tell. A label that is derived from it gets it too.
inline constexpr char unknownLabelValue[] = "\x01";

struct AlertLabelSources {
    std::string alertName;
    std::vector<std::pair<std::string, std::string>> ruleLabels = {}; ///< The values may be templates.
    model::Labels series = {}; ///< One result of the rule's expression.
    model::Labels externalLabels = {};
    const prometheus::Traits* release = nullptr; ///< Needed only for templates.
};

/// Returns the alert's labels before alert relabelling.
model::Labels makeAlertLabels(const AlertLabelSources& sources);

/// Applies alert_relabel_configs to `alert`. Returns false if they drop it, whatever values its unknown labels have.
bool relabelAlert(model::Labels& alert, const prometheus::RelabelConfigs& rules);

} // namespace halab::deploy
