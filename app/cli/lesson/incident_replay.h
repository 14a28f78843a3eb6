#pragma once

#include "cli/lesson/lesson_page.h"
#include "exercise/exercise.h"

namespace halab::app {

/// Simulates the outage of an incident again, and prints the cluster at its end and the story of each node.
void printIncidentReplay(LessonPage& page, const lab::Exercise& exercise);

} // namespace halab::app
