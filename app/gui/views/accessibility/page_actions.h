#pragma once

// What a screen reader does to an element of page_tree.h, by its id. The page may be a moment behind the window:
// nothing happens to what is gone, hidden, disabled or behind a modal dialog.

#include <QString>

namespace halab::app {

/// As a click does.
void pressElement(const QString& id);
void openMenuOfElement(const QString& id);
/// Keys go to it from now on, and it is scrolled into sight.
void focusElement(const QString& id);

void selectInElement(const QString& id, int anchor, int caret);
/// Types what differs, so that the field checks, completes and undoes it as usual. `caret` is behind what is new.
void writeInElement(const QString& id, const QString& text, int caret);

} // namespace halab::app
