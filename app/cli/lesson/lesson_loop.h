#pragma once

// Plays a lab at a prompt: connects a TerminalLesson to the real terminal, and lets lab time pass.

#include "cli/lesson/terminal_lesson.h"

#include <functional>
#include <string>

namespace halab::app {

struct LessonRequest {
    lab::SessionOptions options;
    std::string name; ///< What the user has called the lab, for the command that continues it.
    std::string ownFolder = {}; ///< The user's folder that `save` may update, or an empty string.
    /// If true, the run continues the student's stored progress, where its timing and seed allow, and updates it.
    bool sharesProgress = true;
    bool hasChosenPart = false; ///< If true, a saved run of another part does not continue.
    TerminalLesson::RunOpener open = lab::journal::open;
    /// Called with the run before it ends.
    std::function<Status(lab::Session&)> onEnd;
};

/// Returns true if standard input and output are a terminal.
bool canPlayAtPrompt();

/// Plays the lab until it is finished or the student leaves. Returns the exit code of `halab run`.
Result<int> playAtPrompt(LessonRequest request);

} // namespace halab::app
