#pragma once

// The window that the Help menu opens for the manual.

class QString;
class QWidget;

namespace halab::app {

/// Shows a page of the installed manual beside `parent`. If its window is already open, it comes to the front.
void showManual(QWidget* parent, const QString& page);

} // namespace halab::app
