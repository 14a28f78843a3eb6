#pragma once

// Adapts messages written for the desktop to the browser. Platform-independent, so that it can be tested everywhere.

#include <QString>

namespace halab::app {

/// Adapts a message for display in the browser. Removes the paths of HA Lab's temporary folders, which hold the copies
/// of the user's files. If `text` mentions a command such as `halab check`, appends a note that commands need HA Lab
/// for Linux.
QString adaptTextForBrowser(const QString& text);
/// Returns adaptTextForBrowser(text) in a browser, and `text` on the desktop.
QString adaptTextForPlatform(const QString& text);

} // namespace halab::app
