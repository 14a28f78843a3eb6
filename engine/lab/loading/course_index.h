#pragma once

// Stores the summaries of all labs in one file, so that the start page need not parse every lab. The web build writes
// an index for each language, because parsing takes seconds in a browser. Nothing detects an outdated index, so only a
// folder that cannot change may have one.

#include "lab/loading/loader.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

/// Returns the content of the index for `exercises`, whose texts are in the current language.
std::string formatCourseIndex(const std::vector<ExerciseSummary>& exercises);

/// Reads `labsFolder`/index.LANGUAGE.json for the current language. Returns std::nullopt if the file is missing or
/// damaged.
std::optional<std::vector<ExerciseSummary>> readCourseIndex(const Disk& disk, const std::string& labsFolder);

} // namespace halab::lab
