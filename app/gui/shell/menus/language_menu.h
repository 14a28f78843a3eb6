#pragma once

// The menu for choosing the UI language.

class QMenu;
class QWidget;

namespace halab::app {

/// Adds a submenu that lists each language by its native name. A choice takes effect after a restart, and a message
/// says so.
void addLanguageMenu(QMenu& menu, QWidget* window);

} // namespace halab::app
