#pragma once

#include "base/result.h"

#include <string>

namespace halab::app {

/// The folder that this program really stands in, wherever links to it are. Needs no QCoreApplication.
std::string programFolder();

/// Where the labs are: ../share/halab/labs beside the program, as installed or as a build lays them out, or else in the
/// system's data folders. Empty if nowhere.
std::string labsFolder();

/// HA Lab as a web page, in the same places. Empty if nowhere: web/build.sh makes it.
std::string webFolder();

/// The fonts that HA Lab brings where it cannot count on the system's, in the same places. Usually empty.
std::string fontsFolder();

/// Finds a lab by its id, its folder or its lab.yaml. The error names what was tried.
Result<std::string> findLab(const std::string& name);

} // namespace halab::app
