#pragma once

// Tests an export before it is written: its files are read back like any user's, and run in a trial.

#include "export/target.h"
#include "export_trial/trial.h"

namespace halab::export_trial {

/// Tests the exported configuration in a simulation. Returns the export with the outcomes recorded in its results and
/// described in its documents.
exports::ExportResult runExportTrial(exports::ExportResult exported, const TrialProgress& progress = {});
/// Returns a step function for runExportTrial(), for callers that must repaint between steps. Call the function
/// repeatedly. It returns std::nullopt until the trial is finished, and then the export.
std::function<std::optional<exports::ExportResult>()> beginExportTrial(
    exports::ExportResult exported, TrialProgress progress);

} // namespace halab::export_trial
