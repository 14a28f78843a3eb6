#pragma once

// Extracts untrusted zip archives into memory. Nothing is written to disk.

#include "base/result.h"

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace halab {

/// The contents of an archive. No path is empty, starts with a slash, or has a "." or ".." component. macOS metadata
/// (__MACOSX) is omitted.
struct ZipContents {
    static constexpr std::size_t entriesMax = 10'000, depthMax = 32, pathBytesMax = 1024;
    static constexpr std::size_t bytesMax = 128UL * 1024 * 1024; ///< Limit for the total size of the extracted files.
    /// Maximum ratio of extracted size to archive size. It applies only above `ratioExemptBytes`.
    static constexpr std::size_t compressionRatioMax = 200, ratioExemptBytes = 4UL * 1024 * 1024;

    /// The single folder that contains everything, which is stripped from the paths. Empty if there is none.
    std::string rootFolder;
    /// File contents by path.
    std::map<std::string, std::string> files;
    std::set<std::string> symlinks; ///< Symbolic links that could not be resolved. The others are in `files`.
};

/// Extracts `archive`. Fails with Limit if it exceeds a limit of ZipContents, and with InvalidInput if it is damaged or
/// has unsafe paths. Fails with Unsupported for features that only other programs handle, such as encryption.
/// The messages are complete sentences without the archive's name.
Result<ZipContents> unzip(std::string_view archive);

/// Returns true if `path` ends with ".zip", ignoring case.
bool hasZipExtension(std::string_view path);

} // namespace halab
