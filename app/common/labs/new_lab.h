#pragma once

// Creates a small working lab for a teacher to adapt. Used by `halab new` and the GUI.

#include "base/result.h"

#include <string>

namespace halab::app {

/// Returns the path for a new lab in the user's labs folder. Fails if `name` is invalid or reserved.
Result<std::string> folderForNewLab(const std::string& name);

/// Writes the template lab, deriving its ID and title from the folder name. Fails if the folder is not empty.
Status writeNewLab(const std::string& folder);

} // namespace halab::app
