#pragma once

// The PromQL features that promtool needs to read an export's rules. promtool got each later than Prometheus did.

#include "export/plan.h"
#include "export/review/alerting_setup.h"

#include <string>
#include <vector>

namespace halab::exports {

/// Returns the flags for the servers' features that their promtool knows, each after a space.
std::string promtoolFeatureFlag(const ExportPlan& plan);

/// Returns a sentence for each rule that the servers run, but that the export's scripts would refuse.
std::vector<std::string> findRulesRefusedByPromtool(const ExportPlan& plan, const AlertingSetup& exported);

} // namespace halab::exports
