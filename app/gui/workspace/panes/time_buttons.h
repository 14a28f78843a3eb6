#pragma once

// The time controls beside the Pause button. One button runs the lab to the next event. A menu offers "Run until"
// actions, a replay of the last message, and a setting that lets exercises pause the lab. The menu is also in the
// window's menu bar, so that its shortcuts work.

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
