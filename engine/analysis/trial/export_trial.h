#pragma once

// Tests an export before it is written: its files are read back like any user's, and run in a trial.

#include "analysis/trial/trial.h"
#include "export/target.h"

namespace halab::deploy {

/// Tests the exported configuration in a simulation, and returns the export with the outcomes added, both as results
/// and in its README.
ExportResult runExportTrial(ExportResult exported, const TrialProgress& progress = {});
/// Returns a function that does runExportTrial() step by step, for callers that must repaint in between. Its last call
/// returns the export.
std::function<std::optional<ExportResult>()> beginExportTrial(ExportResult exported, TrialProgress progress);

} // namespace halab::deploy
