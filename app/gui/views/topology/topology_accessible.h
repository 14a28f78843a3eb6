#pragma once

// Screen reader support for TopologyView.

namespace halab::app {

/// Exposes TopologyView to screen readers as a list of nodes and links that can be selected and whose menus can be
/// opened. Safe to call more than once.
void installTopologyAccessible();

} // namespace halab::app
