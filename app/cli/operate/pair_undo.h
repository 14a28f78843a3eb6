#pragma once

// The part of `halab pair --undo` that needs the disk.

#include "pairing/pair.h"

namespace halab::app {

/// Like pairing::planUndo(). If the pair has no record, the refusal names the backup from which it can be undone.
pairing::PairResult planUndoInFolder(const deploy::DeploymentInput& input, const pairing::PairOptions& options);

} // namespace halab::app
