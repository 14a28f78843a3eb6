#pragma once

// Decides for each alert of the input whether it can still fire and reach its receivers after the export.

#include "export/plan.h"
#include "export/review/alert_fate.h"
#include "export/target.h"

namespace halab::exports {

/// `input` and `exported` have passed through withoutOperator(). `result` must have its missing values and trial plan.
AlertVerdicts judgeAlerts(const deploy::Deployment& input, const deploy::Deployment& exported, const ExportPlan& plan,
    const ExportResult& result);

} // namespace halab::exports
