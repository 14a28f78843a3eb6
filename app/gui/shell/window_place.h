#pragma once

#include <QList>
#include <QRect>

class QWidget;

namespace halab::app {

/// `wanted` within the free areas of the screens that are there now: on the one that it covers most, and whole.
/// `title` is the height of what the system draws above a window.
QRect placeWithin(const QRect& wanted, const QList<QRect>& freeAreas, int title);

/// Puts a window where it was left; the first time as large as it likes to be, or filling the screen where that is
/// smaller.
void placeWindow(QWidget& window);

/// For the next time.
void keepPlace(const QWidget& window);

} // namespace halab::app
