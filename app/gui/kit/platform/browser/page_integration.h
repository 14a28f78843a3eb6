#pragma once

// Workarounds that make Qt's windows look and behave like part of a web page.

namespace halab::app {

/// Applies the theme's colours and font to the frames that Qt draws around dialogs, and removes Qt's logo.
void styleDialogFrames();
/// Lets the browser handle Ctrl with +, − or 0, so that they zoom the page as usual.
void leaveZoomToBrowser();
/// Stops Qt from inserting typed text into a focused widget that is read-only or behind an open menu. An open menu
/// receives the keys instead.
void installTextInputFilter();

} // namespace halab::app
