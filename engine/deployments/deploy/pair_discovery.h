#pragma once

// Finds the other files of a pair, so that its main file means the same deployment as its folder.

#include "deploy/pair_files.h"
#include "deploy/sources/source.h"

#include <string>

namespace halab::deploy {

/// The name of the job and of the rule group with which the servers of a pair or of an export watch each other.
inline constexpr char selfMonitoringName[] = "high-availability";

/// If `file` is a Compose file, a unit or an /etc/default file of a pair, returns the files that start its servers. The
/// result for units includes their configurations, and may have `file` under another name. Otherwise returns no files.
InputFiles collectPairFiles(const Disk& disk, const std::string& file);

/// Returns the deepest folder that holds `file` and the other files of its pair.
std::string findPairFolder(const Disk& disk, const std::string& file);

} // namespace halab::deploy
