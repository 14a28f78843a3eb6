#pragma once

#include "classroom/messages.h"

namespace halab::classroom {

struct Seat;

/// Returns a report of `seat` with what the student's lab forgets when it is reloaded or started over: the answers
/// given so far, which of them came first, and the points that wrong ones have cost. A student who repeats a finished
/// exercise can earn all points again.
StudentProgress withFirstAnswers(StudentProgress progress, const Seat& seat);

} // namespace halab::classroom
