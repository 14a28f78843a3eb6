#pragma once

// Stores the summaries of all labs in one file, so that the start page need not parse every lab. The web build writes
// an index for each language. Nothing detects an outdated index, so only a folder that cannot change may have one.

#include "lab/loading/loader.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

/// Returns `exercises` as JSON, for saving as index.LANGUAGE.json. Their texts must already be in that language.
std::string formatCourseIndex(const std::vector<ExerciseSummary>& exercises);

/// Reads `labsFolder`/index.LANGUAGE.json for the current language. Returns std::nullopt if the file is missing or
/// damaged.
std::optional<std::vector<ExerciseSummary>> readCourseIndex(const Disk& disk, const std::string& labsFolder);

} // namespace halab::lab
