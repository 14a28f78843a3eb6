#pragma once

#include "lab/journal/journaled_session.h"

#include <vector>

namespace halab::lab {

/// Repeats a student's commands and requests in a restarted run, with their original distances in lab time. It
/// fast-forwards while it waits. Used by the LessonController.
class InputRepeater {
public:
    /// `run` must outlive the repeater.
    InputRepeater(journal::JournaledSession& run, std::vector<journal::JournalEntry> inputs);

    /// Starts repeating as soon as the run has reached its step.
    void poll();

private:
    void repeatDueInputs();

    journal::JournaledSession& m_run;
    std::vector<journal::JournalEntry> m_inputs;
    std::size_t m_next = 0;
    Timer m_timer;
};

} // namespace halab::lab
