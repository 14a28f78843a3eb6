#pragma once

// An export becomes a folder. Nothing of somebody else is ever written over.

#include "base/result.h"
#include "export/target.h"

#include <string>
#include <vector>

namespace halab::app {

enum class FolderState {
    Free, ///< missing or empty
    HoldsExport, ///< one of ours, from before
    Taken, ///< by something else
};
FolderState stateOfFolder(const std::string& folder);

struct Saved {
    std::vector<std::string> leftovers; ///< files of the folder that are none of this export's
};

/// Replaces an older export only if `mayReplace`. After an error, the folder is as it was.
Result<Saved> saveExport(const deploy::Export& what, const std::string& folder, bool mayReplace);

} // namespace halab::app
