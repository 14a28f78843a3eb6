#pragma once

// Decides whether the input is one that `halab pair` can work on, before any file is changed.

#include "pairing/draft.h"

namespace halab::pairing {

/// Fails unless the files start both programs, and connect them.
Status checkServers(const PairDraft& draft);

} // namespace halab::pairing
