#pragma once

// How the program begins and ends.

#include <functional>
#include <memory>

class QApplication;
class QWidget;

namespace halab::app {

/// Whether a window can be shown at all: Qt would abort.
bool hasDisplay();
/// With the fonts that the place has.
std::unique_ptr<QApplication> makeApplication();

/// SIGTERM, SIGINT and a closed terminal end the window as its close button does, so that a lab leaves nothing behind;
/// a second one ends it at once. Needs an application.
void quitOnSignals();
/// Where nobody can hold the window (a tab is closed by the browser), the browser asks before work is lost.
void askBeforeLeaving(const std::function<bool()>& hasWork);

/// Shows the program's window for the first time: a tab is filled by it.
void showAtFirst(QWidget& window);
/// Until the window is closed; returns the exit code. In a browser it returns at once, and both live on with the page.
int runWith(std::unique_ptr<QApplication> application, std::unique_ptr<QWidget> window);

} // namespace halab::app
