#pragma once

// Prints what a lesson in a terminal adds for an incident: its replay, the choices after its debrief, and the board.

#include "cli/lesson/lesson_page.h"
#include "common/progress/incident_board.h"
#include "exercise/exercise.h"
#include "exercise/guide_view.h"

namespace halab::app {

/// Simulates the incident again without hiding anything, and prints its cluster and its timeline.
void printIncidentReplay(LessonPage& page, const lab::Exercise& exercise);
void printIncidentChoices(LessonPage& page, const lab::IncidentView& incident);
/// Prints the tiles with numbers that count from 1 through all levels.
void printIncidentBoard(LessonPage& page, const IncidentBoard& board);

} // namespace halab::app
