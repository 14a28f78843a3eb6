#pragma once

// An export is tried before it is written: its files are read back as anybody's, and run.

#include "analysis/trial/trial.h"
#include "export/target.h"

namespace halab::deploy {

/// The export with its outcomes, which its README and its proofs then tell.
Export tried(Export what, const TrialProgress& progress = {});
/// The same in steps, for who has to draw between them. The last call gives it.
std::function<std::optional<Export>()> triedInSteps(Export what, TrialProgress progress);

} // namespace halab::deploy
