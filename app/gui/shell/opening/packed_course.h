#pragma once

// Loads a course that is bundled with the web page.

#include <string>

namespace halab::app {

class MainWindow;

/// Replaces the window's course with the course pack in `json` (common/labs/course_pack.h). For a SCORM package, also
/// loads progress from the learning platform and reports it there. Shows errors to the student. Does nothing if `json`
/// is empty.
void showPackedCourse(MainWindow& window, const std::string& json);

} // namespace halab::app
