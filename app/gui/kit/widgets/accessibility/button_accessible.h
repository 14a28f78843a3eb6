#pragma once

namespace halab::app {

/// Makes screen readers activate buttons with a real click. By default Qt only toggles a checkable button, which has no
/// effect on tabs and choices that react to clicked(). Safe to call more than once.
void installButtonAccessible();

} // namespace halab::app
