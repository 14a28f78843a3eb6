#pragma once

#include <functional>

class QMenu;

namespace halab::app {

class Announcer;

/// Stronger contrast, less motion, larger buttons, and how much a screen reader is told. All of it is kept.
void addAccessibility(QMenu& view, Announcer& announcer);

/// What was chosen in an earlier run; before the first window.
void applyKeptAccessibility();

} // namespace halab::app
