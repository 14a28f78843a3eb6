#pragma once

// The window's content when HA Lab is embedded in another page with ?embed (gui/kit/platform/frame.h). It shows the
// panes of a run without their header, above a slim control bar. There is no start page: if the URL names nothing to
// open, a message says what is missing.

#include <QWidget>

class QToolButton;

namespace halab::app {

class LabController;
class RunHeaderBar;
class WindowPages;

class EmbeddedView : public QWidget {
    Q_OBJECT

public:
    /// Creates the view that is shown when HA Lab is embedded in another web page. Reparents `pages` into this widget.
    EmbeddedView(LabController& controller, WindowPages& pages, QWidget* parent);

    /// Hides the "nothing to show" message while a link is being opened.
    void setLoading(bool on);

private:
    QWidget* makePlaceholder();
    void buildControlBar();
    void updateForCurrentPage();
    void updatePauseButton();

    LabController& m_controller;
    WindowPages& m_pages;
    /// Shown if the URL names nothing to open.
    QWidget* m_placeholder;
    RunHeaderBar* m_controlBar;
    QToolButton* m_pauseButton = nullptr;
    QToolButton* m_resetButton = nullptr;
};

} // namespace halab::app
