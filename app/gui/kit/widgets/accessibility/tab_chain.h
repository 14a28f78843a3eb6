#pragma once

// Finds the first and last tab stop of a window. Qt's focus chain wraps around, but when the application is embedded in
// another page, the focus must be able to enter and leave it.

class QWidget;

namespace halab::app {

/// Returns true if Tab (or Shift+Tab, if `isForward` is false) would wrap around.
bool isAtEndOfTabChain(QWidget& window, bool isForward);
/// Focuses the first tab stop, or the last if `isForward` is false.
void enterTabChain(QWidget& window, bool isForward);

} // namespace halab::app
