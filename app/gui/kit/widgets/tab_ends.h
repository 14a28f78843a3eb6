#pragma once

// Qt's Tab goes round and round. In a frame of another page it has a first and a last stop.

class QWidget;

namespace halab::app {

/// Whether Tab, or else Shift+Tab, would begin the next round.
bool isAtTabEnd(QWidget& window, bool isForward);
/// Gives the keyboard to the first stop, or else to the last.
void enterByTab(QWidget& window, bool isForward);

} // namespace halab::app
