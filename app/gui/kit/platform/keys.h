#pragma once

// Maps keyboard shortcuts to those available on the current platform.

#include <QKeySequence>
#include <QString>

namespace halab::app {

/// Returns the shortcut to use on this platform, since browsers reserve some of the desktop's.
QKeySequence platformKeys(const QKeySequence& desktopKeys);
/// Replaces the desktop keyboard shortcuts in `text`, such as "Light or dark (Ctrl+T)", with the shortcuts used on this
/// platform.
QString platformKeys(const QString& text);

} // namespace halab::app
