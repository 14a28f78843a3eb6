#pragma once

// The header bar of a running lab: its title, time controls, speed and world. In an exercise's calm view (details
// hidden), it shows the steps and little else. In that view and in small windows it also replaces the menu bar, and
// rarely used controls move into the "More" menu.

#include "exercise/snapshot.h"
#include "gui/workspace/panes/run_head.h"

class QComboBox;
class QMenu;

namespace halab::app {

class LabController;
class Rewind;
class StepBar;
class TimeButtons;
class Worlds;

class LabHead : public RunHead {
    Q_OBJECT

public:
    LabHead(LabController& controller, Rewind& rewind, QWidget* page);

    /// The lab's position in the course, shown as "Exercise `number` of `count`". `number` is 0 for a lab outside the
    /// course.
    struct Place {
        int number = 0, count = 0;
        bool isChallenge = false; ///< If true, `number` and `count` refer to the challenges.
        QString cluster = {}; ///< For a user's own cluster, what it was created from; otherwise empty.
        QString chapter = {}; ///< Shown instead of the number for a lab outside the course.
    };
    /// Shows the title, course position, world and speed of a newly opened lab.
    void begin(const QString& name, const Place& place);
    /// Resets the header for another run of the same lab.
    void forgetRun();
    void showSnapshot(const lab::Snapshot& snapshot);
    /// Shows that the lab failed to start or has stopped running.
    void end();
    /// Adapts the layout to the size of the page.
    void fit();
    bool isSmall() const { return m_isSmall; }
    /// Switches to or from the calm view, the simplified layout that hides an exercise's details.
    void setCalm(bool isCalm);
    /// Sets the state of the Details button. `canChange` is false for a user's own cluster, which always shows the
    /// details.
    void setHasDetails(bool hasDetails, bool canChange);
    /// Returns true if the header offers the window's menus behind one of its buttons.
    bool hasMenus() const { return m_isSmall || m_isCalm; }
    /// Adds the step bar, which is shown while the details are hidden.
    void setSteps(StepBar* steps);
    /// Sets the layer toggles that the "More" menu offers when there is no space for the layer bar.
    void setLayers(const QList<QToolButton*>& chips) { m_layers = chips; }

    QMenu* timeMenu() const;
    /// Returns the button that replaces the menu bar in a small window.
    QToolButton* menuButton() const { return m_menu; }
    Worlds* worlds() const { return m_worlds; }

Q_SIGNALS:
    void backWanted();
    void resetWanted();
    void tableWanted();
    void exportWanted();
    void themeWanted();
    void detailsWanted(bool on);

private:
    void makeClock();
    void makeSpeedBox();
    void makeDetails();
    void arrange();
    void showParts();
    void pressPause();
    void showMenus();
    void showPauseText();
    void fillMoreMenu();
    void showPlace();
    /// Moves the title and the buttons before it to a row of their own on phone-sized screens, and back otherwise.
    void placeTitle();
    /// Hides a less important label if the title would otherwise be elided.
    void fitTitle();
    void showTime();
    void applyTheme();

    LabController& m_controller;
    Rewind& m_rewind;
    Place m_place;
    QString m_timing, m_summary; ///< Name of the lab's timing, and the node summary of a user's own cluster.
    Time m_datedAt = zeroTime; ///< Lab time for which the clock's tooltip was last updated.
    bool m_hasBegun = false, m_hasEnded = false, m_isSmall = false, m_isCalm = false, m_canBeCalm = true;
    QList<QToolButton*> m_layers;

    QToolButton* m_menu;
    QToolButton* m_back;
    QLabel* m_number;
    StepBar* m_steps = nullptr;
    QToolButton* m_reset;
    QToolButton* m_pause;
    TimeButtons* m_time;
    QLabel* m_live;
    QComboBox* m_speed;
    QWidget* m_gap; ///< Hidden in the calm view, which aligns all controls to the right.
    QToolButton* m_details;
    QToolButton* m_badge;
    Worlds* m_worlds; ///< Provides the menu of m_worldBadge.
    QToolButton* m_export;
    QToolButton* m_theme;
    QToolButton* m_more; ///< Opens a menu with the controls that do not fit.
};

} // namespace halab::app
