#pragma once

// The files that `halab pair` keeps beside a deployment. They are read with it, so that a later run can update them,
// but they deploy nothing.

#include "base/text.h"
#include "deploy/paths.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <string_view>

namespace halab::deploy {

inline constexpr char pairRecordFileName[] = ".halab-pair";
inline constexpr char pairStepsFileName[] = "PAIR.md";
inline constexpr char pairScriptFileName[] = "pair.sh";
inline constexpr std::array<std::string_view, 3> pairFileNames{
    pairRecordFileName, pairStepsFileName, pairScriptFileName};

inline bool hasPairFileName(std::string_view path)
{
    return std::ranges::find(pairFileNames, fileNameOf(path)) != pairFileNames.end();
}

/// Returns true if `path` is such a file. A script without a record beside it is the user's own.
inline bool isPairFile(const std::map<std::string, std::string>& files, const std::string& path)
{
    return hasPairFileName(path) &&
        (!path.ends_with(".sh") || files.contains(resolvePath(folderOf(path), pairRecordFileName)));
}

} // namespace halab::deploy
