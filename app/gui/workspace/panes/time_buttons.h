#pragma once

// The controls beside Pause: a button that runs to the next event, and a menu to run until something happens, replay
// the last message, or allow the exercise to pause. The same menu is in the window's menu bar, which activates its
// shortcuts.

#include "lab/session.h"

#include <QWidget>

class QAction;
class QMenu;
class QToolButton;

namespace halab::app {

class LabController;

class TimeButtons : public QWidget {
    Q_OBJECT

public:
    explicit TimeButtons(LabController& controller, QWidget* parent = nullptr);

    QMenu* menu() const { return m_menu; }

    /// Returns the saved setting that determines whether exercises may pause the lab.
    static bool hasLabPauses();

Q_SIGNALS:
    void nextWanted();

private:
    void makeMenu();
    void enableWhatMakesSense();
    void applyTheme();

    LabController& m_controller;
    QMenu* m_menu;
    QToolButton* m_next;
    QToolButton* m_more;
    QAction* m_again = nullptr;
};

} // namespace halab::app
