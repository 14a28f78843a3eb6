#pragma once

// Where the page for browsers is, for a class and for `halab serve`. Errors are sentences for who runs them.

#include "base/result.h"

#include <string>

namespace halab::app {

/// Whether every part of the program that index.html names is there and whole. Unsupported: it names none.
Status checkPage(const std::string& folder);

/// The page that came with HA Lab, or else the one that was named. It is checked.
Result<std::string> findPage();

/// Checks the folder, and keeps it in the settings.
Status keepPageFolder(const std::string& folder);

} // namespace halab::app
