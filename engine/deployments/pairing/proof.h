#pragma once

// The last check of a patch. It uses only what the readers find in the patched files, and nothing that the steps which
// made the patch have recorded. rollout_checks.h does the same for the files that go to a second machine.

#include "pairing/draft.h"

namespace halab::pairing {

/// Fails unless each new server equals the first of its kind, writes only to its own places, and can be scheduled.
Status proveNewServers(const PairDraft& draft);

/// Fails if one of the `steps` would install a file that does not load, or that still has a placeholder.
Status proveInstalledFiles(const PairDraft& draft, const std::vector<RolloutStep>& steps);

} // namespace halab::pairing
