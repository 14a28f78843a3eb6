#pragma once

// `halab pair --undo`: each patch carries a record of itself, by which it can be taken back after later edits.

#include "pairing/pair.h"

#include <string>

namespace halab::pairing {

class PairDraft;

/// Adds the record of the finished changes to the files of the result. `deploymentName` selects their deployment.
void addUndoRecord(PairDraft& draft, const std::string& deploymentName);

/// Returns the path of the record for `options.folder`.
std::string undoRecordPath(const PairOptions& options);

/// Returns the changes that take back all patches in the record of `options.folder`, after the readers have checked
/// them. The record supplies the other options. `input` must hold the whole folder.
PairResult planUndo(const deploy::DeploymentInput& input, const PairOptions& options);

} // namespace halab::pairing
