#pragma once

// Records how to take back the change of one file, and takes it back wherever the changed lines are still the same.

#include "base/result.h"
#include "pairing/undo/record.h"

#include <string>
#include <vector>

namespace halab::pairing {

/// Returns the way from `after` back to `before`. It has no digest if that way needs a secret of `before`.
FileUndo recordFileUndo(const std::string& file, const std::string& before, const std::string& after);

struct RevertedFile {
    std::string text;
    std::vector<int> missedLines = {}; ///< Where changes of the patch were edited, in the text before the undo.
};

/// Fails if the patch has replaced a secret, because the record has no copy of it.
Result<RevertedFile> revertFile(const std::string& file, const std::string& text, const FileUndo& undo);

} // namespace halab::pairing
