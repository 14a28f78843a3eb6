#pragma once

// Builds the certificates and the class report from a class's results.

#include "classroom/roster.h"
#include "gui/learn/report/certificate.h"
#include "gui/learn/report/class_report.h"
#include "gui/teach/classroom/lesson_cache.h"
#include "host/disk.h"

namespace halab::app {

/// Returns a teacher-signed certificate for each student who has worked on an exercise.
QList<Certificate> certificatesOf(const classroom::Roster& roster, const LessonCache& lessons);
/// Returns certificate data for every student, including those who get no certificate but are named in the report. Used
/// to check that the font has all the characters needed.
QList<Certificate> certificatesForAllSeats(const classroom::Roster& roster, const LessonCache& lessons);
ClassReport classReportOf(const classroom::Roster& roster, const LessonCache& lessons);

/// Saves all certificates and the class report as PDF files in `folder`, creating it if needed.
Status writeClassDocuments(
    Disk& disk, const std::string& folder, const classroom::Roster& roster, const LessonCache& lessons);

} // namespace halab::app
