#pragma once

// Widgets are nested for their layout, and name themselves for who reaches them with Tab. A page is read from top to
// bottom: there nothing is said twice, what has no name is no element, and what belongs together is in one group.

#include "gui/views/accessibility/page_tree.h"

namespace halab::app {

/// Puts choices, tabs and the items of a list into their groups, and takes out labels that the next element repeats.
void tidyNeighbours(std::vector<PageElement>& elements);

/// Adds a widget's element and those of the widgets inside it to `out`. One without a role gets one by what it holds.
/// False if the element itself has nothing to say, and was left out.
bool placeElement(PageElement element, std::vector<PageElement> inside, bool takesKeys, std::vector<PageElement>& out);

} // namespace halab::app
