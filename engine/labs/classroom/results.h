#pragma once

// Exports the results of a class as CSV.

#include "classroom/roster.h"

#include <string>
#include <vector>

namespace halab::classroom {

/// Returns the results as CSV (RFC 4180), with one row per seat and exercise: seat, name, exercise, steps, points,
/// minutes, hints and the answer to each question. Each demo with votes adds a row without a seat. Cells are protected
/// against formula injection.
std::string formatResultsCsv(const Roster& roster);

/// Quotes a cell if necessary, and prepends an apostrophe if a spreadsheet would evaluate the text as a formula.
std::string escapeCsvCell(std::string_view text);

} // namespace halab::classroom
