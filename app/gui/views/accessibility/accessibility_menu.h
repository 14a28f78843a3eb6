#pragma once

// The Accessibility submenu of the View menu and its persistent settings.

#include <functional>

class QMenu;

namespace halab::app {

class Announcer;

/// Adds the submenu for strong contrast, reduced motion, larger buttons and screen reader verbosity. All choices are
/// saved in QSettings.
void addAccessibilityMenu(QMenu& viewMenu, Announcer& announcer);

/// Applies the settings saved in an earlier session. Call before creating the first window.
void applySavedAccessibility();

} // namespace halab::app
