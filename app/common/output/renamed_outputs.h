#pragma once

// Recognizes the files of an export that only have another name, so that hand edits can follow them.

#include "common/output/output_merge.h"

#include <string>

namespace halab::app {

/// Finds the machines whose folder or .env file has another name in `generated` than in `base`. Gives their files the
/// new name, in `folder` and in `base`.
void moveRenamedMachines(PendingFolder& folder, FileChecksums& base, const GeneratedFiles& generated);

/// Returns the user's own file beside the missing `path` that has most of the entries of `base`, or an empty string if
/// none has more than half of them.
std::string findRenamedFile(
    const PendingFolder& folder, const std::string& path, const FileChecksum& base, const GeneratedFiles& generated);

} // namespace halab::app
