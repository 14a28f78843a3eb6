#pragma once

// Creates zip archives, for single-file downloads in a browser and for .xlsx workbooks.

#include "base/time.h"

#include <string>
#include <vector>

namespace halab {

struct ZipEntry {
    std::string name; ///< UTF-8 path from the archive's root, such as "folder/file.txt".
    std::string bytes;
    bool isExecutable = false; ///< Gets the executable permission when it is extracted.
};

/// Returns an archive of `entries` in the given order, each compressed if that makes it smaller. Without `writtenAt`,
/// the output is reproducible. Entries and the archive must be smaller than 4 GiB.
std::string makeZipArchive(const std::vector<ZipEntry>& entries, Time writtenAt = zeroTime);

} // namespace halab
