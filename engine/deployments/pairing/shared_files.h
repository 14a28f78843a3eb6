#pragma once

// Judges the other deployments that use a changed file, such as a second overlay of one base, or a second Compose file
// that mounts the same prometheus.yml.

#include "pairing/draft.h"

namespace halab::pairing {

/// Fails if the changes would harm another deployment. Warns if they change one without harm.
Status checkSharedFiles(PairDraft& draft);

} // namespace halab::pairing
