#pragma once

// Adapts messages written for the desktop to the browser. Platform-independent, so that it can be tested everywhere.

#include <QString>

namespace halab::app {

/// Removes the paths of the temporary folders into which chosen or dropped files were copied. If `text` names a `halab`
/// command, adds that the web page has no commands.
QString adaptTextForBrowser(const QString& text);
/// Returns adaptTextForBrowser(text) in a browser, and `text` on the desktop.
QString adaptTextForPlatform(const QString& text);

} // namespace halab::app
