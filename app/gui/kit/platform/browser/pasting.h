#pragma once

namespace halab::app {

/// Text of other programs is pasted as on a desktop. By Qt's own way Chromium inserts nothing where the page comes
/// without TLS, as from a class. Before the first window.
void takePastedText();

} // namespace halab::app
