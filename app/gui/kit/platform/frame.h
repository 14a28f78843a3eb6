#pragma once

// Support for embedding the program in another page's frame. The JavaScript side is in web/page/embed.js and keys.js.

#include <functional>

namespace halab::app {

/// Returns true if the URL has ?embed. Then only the topology view and the current step are shown, and nothing is
/// stored.
bool isEmbedded();
/// Turns embedded mode on or off in the desktop build, which has no URL to carry ?embed. That mode shows only the
/// topology view and the current step. Affects windows created afterwards.
void setEmbedded(bool on);
/// Opens the same URL without ?embed in a new tab.
void openFullPage();

/// Asks the embedding page to take the keyboard focus, and returns true if it does. Call this on Tab at the last
/// control, or on Shift+Tab at the first.
bool leaveFrame();
/// Sets the callback for when the keyboard focus enters the app's iframe from the embedding web page. `isForward` is
/// true for Tab and false for Shift+Tab.
void setFrameEnteredHandler(const std::function<void(bool isForward)>& handler);

} // namespace halab::app
