#pragma once

// What becomes of an alert of the input after an export.

#include <cstddef>
#include <string>
#include <vector>

namespace halab::exports {

/// From best to worst.
enum class AlertFate {
    Kept,
    Waiting, ///< It depends on an address or a secret that is still to be filled in.
    Rerouted, ///< It keeps the receivers that notify somebody, but also reaches another one.
    MaybeLost, ///< It loses some series or integrations, or the files do not show whether it needs what was lost.
    Lost, ///< It can no longer fire, or no longer reach one of its receivers.
};

struct AlertVerdict {
    std::string alert;
    AlertFate fate = AlertFate::Kept;
    std::string reason = {}; ///< A translated sentence, unless the alert is kept. Alerts with one cause share it.
    bool isExpressionTried = false; ///< False if no samples were found that make it fire, so only its route was tried.
    std::string delivery = {}; ///< Who gets it after the export and how often, in English with Markdown code spans.
};

struct AlertVerdicts {
    std::vector<AlertVerdict> alerts; ///< One for each alerting rule of the input, except a heartbeat that is kept.
    /// The input is a release of kube-prometheus-stack with the chart's own alerts, and the export lacks them.
    bool losesChartAlerts = false;

    std::size_t count(AlertFate fate) const;
    bool hasLosses() const { return losesChartAlerts || count(AlertFate::Lost) + count(AlertFate::MaybeLost) > 0; }
};

} // namespace halab::exports
