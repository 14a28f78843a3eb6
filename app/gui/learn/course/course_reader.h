#pragma once

namespace halab::app {

/// Lets screen readers find the chapters as lists and the exercises as their items, which can be pressed.
void readCourseAloud();

} // namespace halab::app
