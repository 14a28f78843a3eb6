#pragma once

// Sends each alert of the input through the input and through the export, and compares who gets it.

#include "export/plan.h"
#include "export/review/alert_fate.h"
#include "export/review/alert_routing.h"
#include "export/review/alerting_setup.h"
#include "export/review/series_sources.h"

#include <vector>

namespace halab::exports {

/// `exportedRouting` is the evaluation of `exported`. `waitingReceivers` is the result of findWaitingReceivers().
AlertVerdicts judgeAlerts(const AlertingSetup& input, const AlertingSetup& exported,
    const AlertRouting& exportedRouting, const ExportPlan& plan, const std::vector<SeriesSource>& sources,
    const std::map<std::string, std::string>& waitingReceivers);

/// Returns true if a Prometheus of `input` has the alerts that come with kube-prometheus-stack.
bool hasChartAlerts(const deploy::Deployment& input);

} // namespace halab::exports
