#pragma once

class QScreen;
class QWidget;

namespace halab::app {

/// Another screen than this one that shows something else, as a projector does; null where there is none.
QScreen* otherScreen(const QScreen* own);

void fillScreen(QWidget& window, const QScreen* screen);

} // namespace halab::app
