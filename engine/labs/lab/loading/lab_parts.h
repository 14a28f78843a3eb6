#pragma once

// Reduces a lab to one of its parts (exercise/lab_part.h). Used by loadExercise(), which first parses and validates the
// steps of all parts.

#include "exercise/exercise.h"

#include <cstdint>
#include <string>

namespace halab::lab::loading {

/// Returns true if `part` has `step`, which is one of the steps of `exercise`.
bool isInPart(const Step& step, LabPart part, const Exercise& exercise);

/// Removes the steps that `part` lacks, and whatever refers to them. Returns an error if no step remains.
Status selectPart(LabPart part, Exercise& exercise);

/// Returns `text` with the servers' names for LabPart::Review, such as "alertmanager-east" for "alertmanager-1". The
/// new names sort like the old ones, so that each Alertmanager keeps its position. File names stay.
std::string renameServers(std::string text, std::uint64_t seed);
/// Renames the servers in the files that the nodes and the actions of `exercise` have read.
void renameServersInFiles(Exercise& exercise);

} // namespace halab::lab::loading
