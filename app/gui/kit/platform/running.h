#pragma once

// Platform-specific startup and shutdown of the GUI.

#include <functional>
#include <memory>

class QApplication;
class QWidget;

namespace halab::app {

/// Returns true if a window can be shown. Without a display, Qt would abort.
bool hasDisplay();
/// Creates the application and sets up the platform's fonts.
std::unique_ptr<QApplication> makeApplication();

/// Makes SIGTERM, SIGINT and SIGHUP close the window normally, so that a lab cleans up. A second signal exits
/// immediately. Requires a QApplication.
void quitOnSignals();
/// Makes the browser ask for confirmation before leaving the page while `hasWork` returns true, since the program
/// cannot veto closing a tab.
void askBeforeLeaving(const std::function<bool()>& hasWork);

/// Shows the main window at startup. In a browser, it fills the tab.
void showMainWindow(QWidget& window);
/// Runs the event loop until the window closes, and returns the exit code. In a browser, returns immediately and keeps
/// `application` and `window` alive as long as the web page.
int runApplication(std::unique_ptr<QApplication> application, std::unique_ptr<QWidget> window);

} // namespace halab::app
