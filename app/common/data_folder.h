#pragma once

// Locates the installed data: labs, the manual, the web build and fonts.

#include "base/result.h"

#include <string>

namespace halab::app {

/// Returns the folder of the running executable, with symlinks resolved. Needs no QCoreApplication.
std::string programFolder();

/// Returns the folder of the built-in labs: ../share/halab/labs relative to the executable (installed or in a build
/// tree), or else in the system's data folders. Empty if not found.
std::string labsFolder();

/// Returns the folder of the web build, which web/build.sh creates. Searches relative to the executable, then in the
/// system's data folders. Returns an empty string if the folder is not found.
std::string webFolder();

/// Returns the folder with README.md and docs/, which is searched like that of the labs. Empty if not found.
std::string manualFolder();

/// Returns the folder of the fonts that are bundled for systems that lack them. Looks in ../share/halab relative to the
/// executable, then in the system's data folders. Most installations bundle no fonts, and the result is then empty.
std::string fontsFolder();

/// Returns true if `name` has the form of a lab's number, such as 7, C1 or c1, and no file has that name.
bool isLabNumber(const std::string& name);

/// Returns the folder of a lab given by ID, number, folder, lab.yaml path or zip file. For an unknown name, the error
/// suggests the closest one.
Result<std::string> findLab(const std::string& name);

} // namespace halab::app
