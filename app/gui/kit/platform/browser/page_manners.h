#pragma once

// Where Qt's windows would be a foreign body in a web page.

namespace halab::app {

/// The frames that Qt draws around dialogs get the window's colours and letters, and lose Qt's logo.
void dressFrames();
/// Ctrl with +, − or 0 zooms the page, as everywhere else in the browser.
void leaveZoomToBrowser();
/// Qt writes typed letters into the text that has the focus, also if it is only for reading, or behind an open menu.
void aimTypedLetters();

} // namespace halab::app
