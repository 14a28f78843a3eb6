#pragma once

// Pasting from the system clipboard in the browser.

namespace halab::app {

/// Makes pasting from other programs work as on the desktop. With Qt's own handling, Chromium pastes nothing into a
/// page served without TLS, such as one from the classroom server. Call it before creating the first window.
void installPasteHandler();

} // namespace halab::app
