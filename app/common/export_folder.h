#pragma once

// Writes an export to a folder. Never overwrites a folder that holds something other than an export.

#include "base/result.h"
#include "export/target.h"

#include <string>
#include <vector>

namespace halab::app {

enum class FolderState {
    Free, ///< Missing or empty.
    HoldsExport, ///< Contains an earlier HA Lab export.
    Taken, ///< Contains other files, or is not a folder.
};
FolderState stateOfFolder(const std::string& folder);

struct Saved {
    std::vector<std::string> leftovers; ///< Files in the folder that are not part of this export.
};

/// Writes the export to `folder`. Replaces an older export only if `mayReplace` is true. On error, leaves the folder
/// unchanged.
Result<Saved> saveExport(const deploy::Export& what, const std::string& folder, bool mayReplace);

} // namespace halab::app
