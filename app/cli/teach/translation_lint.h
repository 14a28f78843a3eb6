#pragma once

// The checks of `halab lint` for the translations of labs and of the course.

#include "host/disk.h"

#include <string>
#include <string_view>

namespace halab::app {

/// The argument that selects the chapter texts (course.yaml) instead of a lab.
inline constexpr std::string_view courseArgument = "course";

/// Prints warnings for the translation files next to lab.yaml or course.yaml. `name` is a lab folder or courseArgument.
/// Returns false if a file cannot be read.
bool lintTranslations(const Disk& disk, const std::string& name);

/// Prints the texts that have no translation into `language`, in the format of a translation file. `name` is a lab
/// folder or courseArgument. Returns false if a file cannot be read.
bool printMissingTranslations(const Disk& disk, const std::string& name, const std::string& language);

} // namespace halab::app
