#pragma once

#include "classroom/roster.h"
#include "gui/learn/report/certificate.h"
#include "gui/learn/report/class_report.h"
#include "gui/teach/classroom/lessons.h"
#include "host/disk.h"

namespace halab::app {

/// One for each student who has worked on an exercise, signed by the teacher.
QList<Certificate> certificatesOf(const classroom::Roster& roster, const Lessons& lessons);
/// All words of the papers: the report also names the students who get no certificate.
QList<Certificate> wordsOfPapers(const classroom::Roster& roster, const Lessons& lessons);
ClassReport classReportOf(const classroom::Roster& roster, const Lessons& lessons);

/// All of them and the report as PDF files in a folder, which is made if it is missing.
Status savePapers(Disk& disk, const std::string& folder, const classroom::Roster& roster, const Lessons& lessons);

} // namespace halab::app
