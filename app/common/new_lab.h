#pragma once

// A small lab that works, for a teacher to change: what `halab new` and the window write.

#include "base/result.h"

#include <string>

namespace halab::app {

/// The folder of a new lab of one's own. The error says why no lab can have this name.
Result<std::string> folderForNewLab(const std::string& name);

/// Its id and title come from the folder's name. Refuses a folder that is not empty.
Status writeNewLab(const std::string& folder);

} // namespace halab::app
