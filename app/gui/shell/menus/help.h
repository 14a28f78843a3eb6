#pragma once

// The dialogs of the Help menu.

class QWidget;

namespace halab::app {

class LabOpener;
class WindowPages;

/// Shows the F1 help, which describes the current page and what the user can do there.
void showHelpForCurrentPage(const WindowPages& pages, const LabOpener& labs);
void showKeyboardShortcuts(QWidget* window);
void showAbout(QWidget* window);
void showAboutQt(QWidget* window);

} // namespace halab::app
