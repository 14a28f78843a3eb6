#pragma once

// Simplifies the element tree for reading from top to bottom. Widgets are nested for layout and named for Tab
// navigation, so this removes repeated text, drops unnamed elements and groups related ones.

#include "gui/views/accessibility/page_tree.h"

namespace halab::app {

/// Groups radio buttons, tabs and list items. Also removes a label if the next element is a control or group with the
/// same name.
void simplifySiblings(std::vector<PageElement>& elements);

/// Appends a widget's accessibility `element` to `out`. If `element` is a window or a named group, `children` are
/// nested in it. Otherwise they are appended as its siblings. An element without an ARIA role gets a role based on its
/// content. Returns false if `element` was omitted because it has neither a name nor content.
bool appendElement(
    PageElement element, std::vector<PageElement> children, bool isFocusable, std::vector<PageElement>& out);

} // namespace halab::app
