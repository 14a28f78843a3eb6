#pragma once

// Plays one lab on the command line: what `run` shows and `grade` counts.

#include "exercise/guide_view.h"
#include "lab/session.h"

#include <atomic>
#include <functional>
#include <string>

namespace halab::app {

enum ExitCode { exitPass = 0, exitFail = 1, exitUnknown = 2 };

struct PlayOptions {
    bool solve = false;
    bool everyCheck = false; ///< a lab is graded: one check that did not pass is a failure, whatever the score
    /// Called between slices of time; false ends the play.
    std::function<bool(lab::Session&)> between = [](lab::Session&) { return true; };
    /// How long the next slice may be at most.
    std::function<Duration()> patience = [] { return Duration::max(); };
};

struct PlayResult {
    ExitCode code = exitUnknown;
    std::string why; ///< of a play that could not be judged, or of a failure
    Duration took{}; ///< of the lab's time
    double speed = 1, speedReached = 1; ///< less where this machine was too slow
    lab::GuideView guide;
};

/// Until the exercise is finished, failed beyond repair (only when solving), or ended. A cluster to play with has no end of
/// its own; with `solve` it only has to get ready.
PlayResult play(lab::Session& session, const PlayOptions& options);

ExitCode exitCodeOf(lab::ExerciseVerdict verdict);
/// Returns "✔", "✖" or "○".
const char* verdictMark(lab::ExerciseVerdict verdict);
/// Returns the exit code for a run that a student has finished or left.
ExitCode judgeEndedRun(lab::Session& session);

/// Set by SIGINT, SIGTERM and SIGHUP while a lab is played: it ends tidily.
bool wasInterrupted();
void watchInterrupt();

} // namespace halab::app
