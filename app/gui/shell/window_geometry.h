#pragma once

// Saves and restores the position and size of the main window.

#include <QList>
#include <QRect>

class QWidget;

namespace halab::app {

/// Returns `requested`, moved and shrunk to fit on one screen. Uses the screen area with the largest overlap. Reserves
/// `titleBarHeight` at the top for the window decoration.
QRect fitToScreens(const QRect& requested, const QList<QRect>& screenAreas, int titleBarHeight);

/// Restores the saved geometry. On the first start, uses the default size, or maximizes the window if the screen is
/// smaller.
void restoreWindowGeometry(QWidget& window);

/// Saves the geometry in the settings for the next start.
void saveWindowGeometry(const QWidget& window);

} // namespace halab::app
