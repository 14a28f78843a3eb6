#pragma once

// Creates zip archives, for single-file downloads in a browser and for .xlsx workbooks.

#include <string>
#include <vector>

namespace halab {

struct ZipEntry {
    std::string name; ///< UTF-8 path from the archive's root, such as "folder/file.txt".
    std::string bytes;
    bool isExecutable = false; ///< Gets the executable permission when it is extracted.
};

/// Returns an archive of `entries` in the given order, or an empty string if there are none. An entry replaces an
/// earlier one of the same name. All entries are dated 1980-01-01, so that the output is reproducible.
std::string makeZipArchive(const std::vector<ZipEntry>& entries);

} // namespace halab
