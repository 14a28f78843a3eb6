#pragma once

// Adapts the user's rule files to the release of Prometheus that an export uses, so that each rule keeps its result.

#include "export/plan.h"

namespace halab::exports {

/// Moves the labels of each rule group into its rules, because Prometheus 2 has no group labels.
Status moveGroupLabelsIntoRules(deploy::YamlEditor& file);

/// Adapts the expressions of `server` if the export moves between Prometheus 2 and 3, and enables the features that
/// they need.
void migrateExpressions(deploy::AnnotatedLines& lines, const deploy::DeployedServer& server, ExportPlan& plan);

} // namespace halab::exports
