#pragma once

// Tests an export before it is written: its files are read back like any user's, and run in a trial.

#include "analysis/trial/trial.h"
#include "export/target.h"

namespace halab::deploy {

/// Runs the trial and returns the export with the outcomes added to its README and proofs.
Export tried(Export what, const TrialProgress& progress = {});
/// Returns a function that does runExportTrial() step by step, for callers that must repaint in between. Its last call
/// returns the export.
std::function<std::optional<Export>()> triedInSteps(Export what, TrialProgress progress);

} // namespace halab::deploy
