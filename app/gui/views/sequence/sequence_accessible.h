#pragma once

// Screen reader support for SequenceView.

#include <QAccessible>

namespace halab::app {

/// Exposes SequenceView to screen readers as a list with one entry per item. Safe to call more than once.
void installSequenceAccessible();

} // namespace halab::app
