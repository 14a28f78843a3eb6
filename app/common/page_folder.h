#pragma once

// Locates and validates the web build, for the classroom server and for `halab serve`. Error messages are complete
// sentences for the user.

#include "base/result.h"

#include <string>

namespace halab::app {

/// Checks the program files that index.html in `folder` references. Each must exist and be non-empty, and gzip files
/// must decompress. Fails with ErrorKind::Unsupported if index.html references no HA Lab program files.
Status validateWebBuild(const std::string& folder);

/// Returns the folder of a valid web build: the installed one, or else the one saved with saveWebBuildFolder().
/// The error says how to get one.
Result<std::string> findWebBuild();

/// Checks that a folder or a release's web archive contains a valid web build of HA Lab, and saves the folder in the
/// user's settings.
Status saveWebBuildFolder(const std::string& folderOrArchive);

} // namespace halab::app
