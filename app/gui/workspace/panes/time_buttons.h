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
    static bool areExercisePausesEnabled();

Q_SIGNALS:
    void nextEventRequested();

private:
    void makeMenu();
    void updateEnabledState();
    void applyTheme();

    LabController& m_controller;
    QMenu* m_menu;
    QToolButton* m_nextEventButton;
    QToolButton* m_menuButton;
    QAction* m_replayMessageAction = nullptr;
};

} // namespace halab::app
