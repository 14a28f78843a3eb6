#pragma once

// Exports a class's results as a spreadsheet.

#include "classroom/roster.h"
#include "gui/teach/classroom/lesson_cache.h"

#include <QDate>

#include <string>

namespace halab::app {

/// Returns the class's results as an .xlsx file (base/workbook.h) in the teacher's language. The "Results" sheet has
/// one row for each exercise of each student. "Students" has one row per student. "Answers" has one row per answer.
std::string classWorkbook(const classroom::Roster& roster, const LessonCache& lessons);

QDate localDay(Time at);

} // namespace halab::app
