#pragma once

// Records how to take back the change of one file, and takes it back, also after later edits.

#include "base/result.h"
#include "pairing/undo/record.h"
#include "redact/secret_set.h"

#include <string>
#include <vector>

namespace halab::pairing {

/// Returns the way from `after` back to `before`. It has no digest if that way needs one of `secrets`.
FileUndo recordFileUndo(
    const std::string& file, const std::string& before, const std::string& after, const redact::SecretSet& secrets);

/// Line numbers refer to the text before the undo.
struct RevertedFile {
    std::string text;
    std::vector<int> droppedLines = {}; ///< Where blocks of the patch begin that had later edits.
    std::vector<int> missedLines = {}; ///< Where the entries begin in which a change of the patch was not found.
};

/// Fails with the line if it is not clear what to take back.
Result<RevertedFile> revertFile(const std::string& file, const std::string& text, const FileUndo& undo);

} // namespace halab::pairing
