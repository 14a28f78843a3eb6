#pragma once

class QWidget;

namespace halab::app {

/// Makes `input` ignore the mouse wheel, so that the wheel scrolls the enclosing page instead of changing or focusing
/// the input.
void forwardWheelToParent(QWidget* input);

} // namespace halab::app
