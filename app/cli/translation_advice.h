#pragma once

// What `halab lint` says of a lab's translations.

#include "host/disk.h"

#include <string>
#include <string_view>

namespace halab::app {

/// The texts of the chapters, beside the names of the labs.
inline constexpr std::string_view courseName = "course";

/// Warns of each translation beside lab.yaml; false where one cannot be read.
bool adviseOnTranslations(const Disk& disk, const std::string& folder);
/// The same of the course.
bool adviseOnCourse(const Disk& disk);

/// Prints what has no translation into `language` yet, as the file wants it. `name` is a lab's folder or the course.
bool printMissing(const Disk& disk, const std::string& name, const std::string& language);

} // namespace halab::app
