#pragma once

class QWidget;

namespace halab::app {

/// The wheel scrolls the page in which an input stands, and neither changes the input nor gives it the focus.
void leaveWheelToPage(QWidget* input);

} // namespace halab::app
