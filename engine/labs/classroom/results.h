#pragma once

// Exports the results of a class as CSV.

#include "classroom/roster.h"

#include <string>
#include <vector>

namespace halab::classroom {

/// Returns one student's exercise results, ordered by when each exercise was started.
std::vector<ExerciseResult> resultsInOrder(const Seat& seat);
int minutesWorked(const ExerciseResult& result);

/// Returns the results as CSV (RFC 4180), with one row per seat and exercise: seat, name, exercise, steps, points,
/// minutes, hints and the answer to each question. Each demo with votes adds a row without a seat. Cells are protected
/// against formula injection.
std::string formatResultsCsv(const Roster& roster);

/// Quotes a cell if necessary, and prepends an apostrophe if a spreadsheet would evaluate the text as a formula.
std::string escapeCsvCell(std::string_view text);

} // namespace halab::classroom
