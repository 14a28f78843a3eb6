#pragma once

// The URL from which the web build was loaded.

#include <QString>

namespace halab::app {

/// Returns the page's URL without query and fragment. Empty on the desktop.
QString currentPageUrl();

} // namespace halab::app
