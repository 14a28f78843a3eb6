#pragma once

// Compares an export, as it is read back, with its input. The result is the report's list of changes.

#include "export/plan.h"
#include "export/target.h"

namespace halab::exports {

/// Adds a change note for each effective setting that differs, and an omission note for each part of `input` that could
/// not be read. `input` is the deployment that `plan` refers to. Both deployments have passed through
/// withoutOperator().
void reportChanges(
    const deploy::Deployment& input, const deploy::Deployment& exported, const ExportPlan& plan, ExportResult& out);

} // namespace halab::exports
