#pragma once

// Simplifies the element tree for reading from top to bottom. Widgets are nested for layout and named for Tab
// navigation, so this removes repeated text, drops unnamed elements and groups related ones.

#include "gui/views/accessibility/page_tree.h"

namespace halab::app {

/// Groups radio buttons, tabs and list items. Also removes a label if the next element is a control or group with the
/// same name.
void simplifySiblings(std::vector<PageElement>& elements);

/// Appends a widget's `element` to `out`. The `children` are nested in a window or a named group, and otherwise
/// appended as siblings. An element without a role gets a role based on its content. Returns false if `element` was
/// omitted because it has no name or content.
bool appendElement(
    PageElement element, std::vector<PageElement> children, bool isFocusable, std::vector<PageElement>& out);

} // namespace halab::app
