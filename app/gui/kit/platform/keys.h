#pragma once

// Maps keyboard shortcuts to those available on the current platform.

#include <QKeySequence>
#include <QString>

namespace halab::app {

/// Returns the shortcut to use on this platform, since browsers reserve some of the desktop's.
QKeySequence platformKeys(const QKeySequence& desktopKeys);
/// Maps the shortcuts named in a text such as "Light or dark (Ctrl+T)".
QString platformKeys(const QString& text);

} // namespace halab::app
