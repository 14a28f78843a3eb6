#pragma once

// Adapts the user's rule files to the release of Prometheus that an export uses, so that each rule keeps its result.

#include "export/plan.h"

namespace halab::exports {

/// Moves the labels of each rule group into its rules, because Prometheus 2 has no group labels.
Status moveGroupLabelsIntoRules(deploy::YamlEditor& file);

/// Adapts expressions to Prometheus 3, and enables the features that they need there.
void migrateToPrometheus3(deploy::AnnotatedLines& lines, ExportPlan& plan);

} // namespace halab::exports
