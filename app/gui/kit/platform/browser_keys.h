#pragma once

// Replaces keyboard shortcuts that browsers reserve. Platform-independent, so that it can be tested everywhere.

#include <QKeySequence>
#include <QString>

namespace halab::app {

/// Returns the browser build's version of a desktop shortcut. Shortcuts that browsers reserve are replaced: Ctrl+N
/// becomes Ctrl+Alt+C. Returns an empty sequence if a reserved shortcut has no replacement. Returns other shortcuts
/// unchanged.
QKeySequence mapKeysForBrowser(const QKeySequence& desktopKeys);
/// Rewrites the shortcuts named in `text` for the browser build: "Ctrl+N" becomes "Ctrl+Alt+C". Shortcuts without a
/// replacement stay unchanged. Recognizes English, German and French key names.
QString mapKeysForBrowser(const QString& text);

} // namespace halab::app
