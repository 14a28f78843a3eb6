#pragma once

// Tests an export before it is written: its files are read back like any user's, and run in a trial.

#include "analysis/trial/trial.h"
#include "export/target.h"

namespace halab::deploy {

/// Runs the trial and returns the export with the outcomes added to its README and proofs.
ExportResult runExportTrial(ExportResult exported, const TrialProgress& progress = {});
/// Returns a function that does runExportTrial() step by step, for callers that must repaint in between. Its last call
/// returns the export.
std::function<std::optional<ExportResult>()> beginExportTrial(ExportResult exported, TrialProgress progress);

} // namespace halab::deploy
