#pragma once

#include <string>

namespace halab::app {

class MainWindow;

/// Makes the window's course that of a packed page (common/course_pack.h). In a SCORM package, progress then comes
/// from the learning platform and goes there. The student is told what cannot be read. Nothing happens without `json`.
void showPackedCourse(MainWindow& window, const std::string& json);

} // namespace halab::app
