#pragma once

// Converts the state of a student's guide into the progress report for the teacher.

#include "classroom/messages.h"
#include "exercise/guide_view.h"

namespace halab::app {

/// Returns the progress to report. It contains nothing about the nodes, and no typed text except answers.
classroom::StudentProgress progressOf(const lab::GuideView& guide);

} // namespace halab::app
