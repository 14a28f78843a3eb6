#pragma once

class QMenu;
class QToolButton;

namespace halab::app {

/// Makes pressing the button open `menu` below it without blocking. QToolButton's built-in popup waits in a nested
/// event loop, which this application must not do.
void attachPopupMenu(QToolButton& button, QMenu* menu);

} // namespace halab::app
