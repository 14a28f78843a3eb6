#pragma once

// Saves a student's progress in an exercise, so that it can be resumed later. On resuming, the lab replays the finished
// steps to restore the cluster, and restores the points.

#include "base/result.h"
#include "exercise/lab_command.h"
#include "exercise/lab_part.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

struct GuideView;

struct SavedStep {
    std::string id;
    bool solved = false, skipped = false;
    std::map<std::string, int> points; ///< The points earned for each check, keyed by check ID.
    std::map<std::string, std::string> answers; ///< The student's answers, keyed by question ID.
    /// The student's changes to files and flags, and each reload or restart that loaded some of them, in their order.
    /// They replace those of the solution in a replay. toJson() omits them, because they may contain secrets. See
    /// journal::toPrivateJson().
    std::vector<LabCommand> edits = {};
};

/// What a student has learnt about the cause of an incident in earlier runs. It counts when this run ends.
struct EarlierAttempts {
    int hintCount = 0;
    bool hasSeenCause = false; ///< True after a wrong answer or after giving up, because the debrief shows the cause.

    bool operator==(const EarlierAttempts&) const = default;
};

struct SavedRun {
    std::string timing;
    /// The run's random seed, which selects what the exercise hides from the student, such as a fault. 0 means the
    /// lab's default seed.
    std::uint64_t seed = 0;
    std::vector<SavedStep> steps; ///< The finished steps, in order.
    /// Points deducted for hints.
    int hintCost = 0;
    /// Indexes of the hints already shown in the current step. The points deducted for these hints are included in
    /// `hintCost`.
    std::vector<int> shownHints = {};
    std::vector<LabCommand> openEdits = {}; ///< Like SavedStep::edits, for the current step.
    /// True if the current step has failed with the edits of the finished steps. Without them, it earns no points.
    bool hasFailedWithEdits = false;
    /// False for a run of release 1.5 or earlier, whose edits lack the reloads and restarts.
    bool editsIncludeLoads = false;
    std::optional<LabPart> part = {}; ///< The part that has `steps`. std::nullopt leaves the choice to the caller.
    EarlierAttempts earlierAttempts = {}; ///< toJson() omits it, because the student's progress has it.

    bool hasEditsInFinishedSteps() const;
    bool hasEdits() const { return hasEditsInFinishedSteps() || !openEdits.empty(); }

    int score() const;
};

/// Captures the progress of a running lab, so that it can be resumed. The result has no steps if no step is finished
/// yet, or if the whole exercise is finished.
SavedRun captureSavedRun(const GuideView& guide, const std::string& timing, std::uint64_t seed = 0);

/// Returns the command with which `node` loads its files, and with `loadsFlags` also its flags.
LabCommand makeLoadCommand(const std::string& node, bool loadsFlags);
/// Migrates the edits of an earlier release. It assumes, as that release did, that each step loaded all its edits.
SavedRun withAssumedLoads(SavedRun run);

std::string toJson(const SavedRun& run);
Result<SavedRun> parseSavedRun(const std::string& text);

} // namespace halab::lab
