#pragma once

// The window under ?embed (gui/kit/platform/frame.h): the panes of a run without its head, and one low bar below them.
// Where the start page would be, it says what the address lacks.

#include <QWidget>

class QToolButton;

namespace halab::app {

class LabController;
class RunHead;
class WindowPages;

class EmbeddedView : public QWidget {
    Q_OBJECT

public:
    /// Takes the pages.
    EmbeddedView(LabController& controller, WindowPages& pages, QWidget* parent);

    /// A link is being opened: it is too early to say that there is nothing to show.
    void setWaiting(bool on);

private:
    QWidget* makeLack();
    void fillBar();
    void showPage();
    void showPause();

    LabController& m_controller;
    WindowPages& m_pages;
    QWidget* m_lack;
    RunHead* m_bar;
    QToolButton* m_pause = nullptr;
    QToolButton* m_reset = nullptr;
};

} // namespace halab::app
