#pragma once

// Screen reader support for StepStoryView.

namespace halab::app {

/// Exposes StepStoryView to screen readers as a list with one entry per block. Safe to call more than once.
void installStoryAccessible();

} // namespace halab::app
