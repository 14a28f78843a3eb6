#pragma once

// Reads labs/NAME/lab.yaml, strictly. Every complaint has file, line and column; keys of the
// format that do not work yet are refused in so many words.

#include "base/result.h"
#include "exercise/exercise.h"
#include "host/disk.h"

#include <map>
#include <string>

namespace halab::lab {

/// `folder` holds lab.yaml. `timing` empty: the file's first. The error is the first complaint,
/// its message followed by the others, a line each.
/// `incidentNumber` matters only to a lab with `incidents`; 0 selects its own seed. It also selects the names of
/// LabPart::Review.
Result<Exercise> loadExercise(const Disk& disk, const std::string& folder, const std::string& timing = {},
    std::uint64_t incidentNumber = 0, LabPart part = LabPart::Long);
/// Loads a lab with `incidents` once for each cause, and any other lab once.
std::vector<Result<Exercise>> loadEachCause(
    const Disk& disk, const std::string& folder, const std::string& timing = {});

/// Gives the reader its texts in this language, where somebody has translated them. A file with a mistake leaves the
/// original, and says so.
void translate(const Disk& disk, const std::string& language, Exercise& exercise);

/// The nodes alone, with flags and files as they are written: no timing changes them. What else lab.yaml says is not
/// read.
Result<std::vector<NodeSpec>> loadNodes(const Disk& disk, const std::string& folder);

/// What lab.yaml has wrong on purpose (`expect`): rules of `halab check`. Nothing where it cannot be read.
std::vector<std::string> loadExpected(const Disk& disk, const std::string& folder);

/// The names and titles only, for a list; false positives are found by loadExercise.
struct ExerciseSummary {
    std::string folder, id, title, level;
    int minutes = 0;
    std::vector<std::string> objectives, timings;
    std::map<NodeKind, int> nodes; ///< how many of each kind
    std::string says; ///< its steps' titles and texts, for a search
    std::string configuration; ///< its nodes' flags and files, for a search
    bool isByModel = false; ///< title and objectives are a model's translation
    bool isChallenge = false;
    bool isCluster = false;
    bool hasIncidents = false;
    int passPoints = 70;
    std::string error; ///< what is wrong with the file; empty if nothing
};
ExerciseSummary summarizeExercise(const Disk& disk, const std::string& folder);
std::vector<ExerciseSummary> listLabs(const Disk& disk, const std::string& labsFolder);
/// Like listLabs(), without the labs that have incidents instead of guided steps.
std::vector<ExerciseSummary> listExercises(const Disk& disk, const std::string& labsFolder);

} // namespace halab::lab
