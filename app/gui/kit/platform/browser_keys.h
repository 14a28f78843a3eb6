#pragma once

// Replaces keyboard shortcuts that browsers reserve. Platform-independent, so that it can be tested everywhere.

#include <QKeySequence>
#include <QString>

namespace halab::app {

/// Returns the replacement for a shortcut that the browser uses, such as Ctrl+N or Ctrl+R; it is empty if the shortcut
/// is dropped. Returns other shortcuts unchanged.
QKeySequence mapKeysForBrowser(const QKeySequence& desktopKeys);
/// Replaces each shortcut named in `text` that conflicts with a browser's own, such as Ctrl+N. Recognizes the key names
/// of all UI languages.
QString mapKeysForBrowser(const QString& text);

} // namespace halab::app
