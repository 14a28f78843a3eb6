#pragma once

// Helpers for showing a window on a second screen.

class QScreen;
class QWidget;

namespace halab::app {

/// Returns a screen, such as a projector, that is neither `current` nor a mirror of it. Returns nullptr if there is
/// none.
QScreen* otherScreen(const QScreen* current);

void showFullScreenOn(QWidget& window, const QScreen* screen);

} // namespace halab::app
