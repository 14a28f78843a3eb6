#pragma once

// Simplifies the element tree for reading from top to bottom. Widgets are nested for layout and named for Tab
// navigation, so this removes repeated text, drops unnamed elements and groups related ones.

#include "gui/views/accessibility/page_tree.h"

namespace halab::app {

/// Groups radio buttons, tabs and list items, and removes labels whose text the next element repeats.
void simplifySiblings(std::vector<PageElement>& elements);

/// Appends a widget's element and those of its child widgets to `out`. An element without a role is assigned one based
/// on its content. Returns false if the element itself was omitted because it has no name or content.
bool appendElement(
    PageElement element, std::vector<PageElement> children, bool isFocusable, std::vector<PageElement>& out);

} // namespace halab::app
