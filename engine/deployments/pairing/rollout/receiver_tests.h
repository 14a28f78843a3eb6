#pragma once

// Finds an alert for each receiver, with which pair.sh tries the second Alertmanager.

#include "pairing/draft.h"
#include "pairing/rollout/machine_sync.h"

namespace halab::pairing {

/// Leaves out the receiver of the heartbeat, where a test would hide a failure.
void addReceiverTests(const PairDraft& draft, MachineSync& sync);

} // namespace halab::pairing
