#pragma once

// Screen reader support for StepStoryView.

namespace halab::app {

/// Exposes a step's timeline (StepStoryView) to screen readers as a list of its entries. Safe to call more than once.
void installStoryAccessible();

} // namespace halab::app
