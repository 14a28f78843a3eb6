#pragma once

#include "classroom/roster.h"
#include "gui/teach/classroom/lessons.h"

#include <QDate>

#include <string>
#include <vector>

namespace halab::app {

/// The class's results for a spreadsheet (base/workbook.h), in the teacher's language: a row for each student and
/// exercise, a row for each student, and all answers.
std::string classWorkbook(const classroom::Roster& roster, const Lessons& lessons);

/// Those of a seat in the order in which they were begun.
std::vector<classroom::Standing> resultsInOrder(const classroom::Seat& seat);
int minutesWorked(const classroom::Standing& result);
QDate localDay(Time at);

} // namespace halab::app
