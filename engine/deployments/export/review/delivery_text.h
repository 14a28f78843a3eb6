#pragma once

// Describes which receivers get the alerts of one rule, for REPORT.md. The texts are not translated.

#include "export/review/alert_routing.h"

#include <string>

namespace halab::exports {

/// Returns sentences such as "It notifies `pager` every 4 h (before: every 5 min)." They name the jobs if these have
/// different receivers. The names are RoutedRule::name in the input and in the export.
std::string describeRuleDelivery(
    const AlertRouting& before, const std::string& nameBefore, const AlertRouting& after, const std::string& nameAfter);

} // namespace halab::exports
