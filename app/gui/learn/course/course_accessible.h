#pragma once

namespace halab::app {

/// Exposes chapters to screen readers as lists, and exercises as list items that can be activated.
void installCourseAccessible();

} // namespace halab::app
