#pragma once

// Converts the state of a student's guide into the progress report for the teacher.

#include "classroom/messages.h"
#include "exercise/guide_view.h"

namespace halab::lab {

/// Builds the student's progress report for the teacher. The report contains no data about the lab's nodes. Answers to
/// questions are the only text typed by the student that it includes.
classroom::StudentProgress progressOf(const GuideView& guide);

} // namespace halab::lab
