#pragma once

// The program in a frame of somebody else's page. web/page/embed.js and keys.js have the other end.

#include <functional>

namespace halab::app {

/// The address says ?embed: only the picture and the current step are shown, and nothing is kept.
bool isEmbedded();
/// On a desktop, which has no address. For windows that are made afterwards.
void setEmbedded(bool on);
/// The same address without ?embed, in a new tab.
void openWholePage();

/// Tab is at the end of the window, or Shift+Tab at its beginning. True: the outer page takes the keyboard.
bool leaveFrame();
/// The outer page hands the keyboard over, by Tab or by Shift+Tab.
void whenFrameIsEntered(const std::function<void(bool isForward)>& enter);

} // namespace halab::app
