#pragma once

// Performs screen reader actions on the elements of page_tree.h, identified by ID. The web page may lag behind the
// window, so actions are ignored if the element is gone, hidden, disabled or blocked by a modal dialog.

#include <QString>

namespace halab::app {

/// Activates the element as a click would.
void pressElement(const QString& id);
void openMenuOfElement(const QString& id);
/// Gives the element the keyboard focus and scrolls it into view.
void focusElement(const QString& id);

/// Selects the text between `anchor` and `caret` in a text field.
void selectInElement(const QString& id, int anchor, int caret);
/// Changes a field's content to `text` by typing only the difference, so that validation, completion and undo work
/// normally. `caret` is the position after the inserted text.
void setElementText(const QString& id, const QString& text, int caret);

} // namespace halab::app
