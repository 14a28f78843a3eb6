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
/// The private folder for secrets. Git ignores it, and the readers skip it.
inline constexpr char pairSecretsFolderName[] = ".halab-secrets";
/// The first lines of the script. A file without them is the user's own.
inline constexpr std::string_view pairScriptHeader = "#!/bin/sh\n# Written by halab pair";
inline constexpr std::array<std::string_view, 3> pairFileNames{
    pairRecordFileName, pairStepsFileName, pairScriptFileName};

inline bool hasPairFileName(std::string_view path) { return std::ranges::contains(pairFileNames, fileNameOf(path)); }

/// Returns true if `path` is such a file.
inline bool isPairFile(const std::map<std::string, std::string>& files, const std::string& path)
{
    return hasPairFileName(path) &&
        (!path.ends_with(".sh") || (files.contains(path) && files.at(path).starts_with(pairScriptHeader)));
}

} // namespace halab::deploy
