#pragma once

namespace halab::app {

/// Has screen readers see the picture as a list of its nodes and links, which can be chosen and whose menus can be
/// opened. Once is enough, more do no harm.
void installTopologyAccessible();

} // namespace halab::app
