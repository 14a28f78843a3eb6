#pragma once

namespace halab::app {

// How the window looks, as somebody wants it; kept for the next time.

void toggleTheme();
/// Larger text, smaller text, or the usual (0).
void changeTextSize(int by);

} // namespace halab::app
