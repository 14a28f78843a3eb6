#pragma once

// Writes copies of a user's files. The originals may be private, so only the owner can read a new copy.

#include "host/disk.h"

#include <map>
#include <string>

namespace halab {

/// Like FileChanges::inFolder(), but new files get the mode 600. An existing file keeps the mode that its owner chose.
inline FileChanges makePrivateCopies(
    const Disk& disk, const std::string& folder, const std::map<std::string, std::string>& contents)
{
    auto changes = FileChanges::inFolder(folder, contents);
    for (auto& [path, change] : changes.files)
        if (!disk.exists(path))
            change.permissions = 0600;
    return changes;
}

} // namespace halab
