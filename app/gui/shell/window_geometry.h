#pragma once

// Saves and restores the position and size of the main window.

#include <QList>
#include <QRect>

class QWidget;

namespace halab::app {

/// Moves and shrinks `requested` so that it lies entirely within the screen area that it overlaps most.
/// `titleBarHeight` is reserved above it for the window decoration.
QRect fitToScreens(const QRect& requested, const QList<QRect>& screenAreas, int titleBarHeight);

/// Restores the saved geometry. On the first start, uses the default size, or maximizes the window if the screen is
/// smaller.
void restoreWindowGeometry(QWidget& window);

/// Saves the geometry in the settings for the next start.
void saveWindowGeometry(const QWidget& window);

} // namespace halab::app
