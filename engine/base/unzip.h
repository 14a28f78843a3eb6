#pragma once

// Zip archives from outside, as the folder that was packed. Nothing here touches a disk.

#include "base/result.h"

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace halab {

/// No path is empty, begins with a slash, or has a part "." or "..". What macOS adds (__MACOSX) is left out.
struct Unzipped {
    static constexpr std::size_t entriesMax = 10'000, depthMax = 32, pathBytesMax = 1024;
    static constexpr std::size_t bytesMax = 128UL * 1024 * 1024; ///< of all files together
    /// How many times as large as the archive they may be, once they are larger than `smallBytes`.
    static constexpr std::size_t ratioMax = 200, smallBytes = 4UL * 1024 * 1024;

    std::string top; ///< the one folder that holds all else, and is no part of the paths; empty if there is none
    std::map<std::string, std::string> files;
    std::set<std::string> links; ///< they are not followed
};

/// Errors are sentences without the archive's name: Limit, Unsupported for what another program could unpack, and
/// InvalidInput.
Result<Unzipped> unzip(std::string_view archive);

/// "Cluster.ZIP"
bool isNamedLikeAZip(std::string_view path);

} // namespace halab
