#pragma once

// Beside Pause: to the next event, and a menu that lets time run until something happens, shows the last message again,
// and says whether an exercise may place pauses. The same menu stands in the window's menu bar, which gives it its
// keys.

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

    /// Whether pauses that an exercise has placed count; remembered for the next time.
    static bool hasLabPauses();

Q_SIGNALS:
    void nextWanted(); ///< to the next event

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
