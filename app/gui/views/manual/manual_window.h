#pragma once

// The window that the Help menu opens for the manual.

class QWidget;

namespace halab::app {

/// Shows the installed manual beside `parent`. If its window is already open, it comes to the front.
void showManual(QWidget* parent);

} // namespace halab::app
