#pragma once

// The header bar of a running lab: its title, time controls, speed and runtime. In an exercise's calm view (details
// hidden), the header shows the steps and little else. In the calm view and in small windows, the header also replaces
// the menu bar. Rarely used controls then move into the "More" menu.

#include "exercise/snapshot.h"
#include "gui/workspace/panes/run_header_bar.h"

class QComboBox;
class QMenu;

namespace halab::app {

class LabController;
class RewindController;
class StepBar;
class TimeButtons;
class Worlds;

class LabHeader : public RunHeaderBar {
    Q_OBJECT

public:
    LabHeader(LabController& controller, RewindController& rewind, QWidget* page);

    /// The lab's position in the course, shown as "Exercise `number` of `count`". `number` is 0 for a lab outside the
    /// course.
    struct CoursePosition {
        int number = 0, count = 0;
        /// True if the lab is a challenge. Challenges are numbered separately: "Challenge `number` of `count`".
        bool isChallenge = false;
        /// The title of the user's own cluster, which says what the cluster was created from. Empty for other labs.
        QString cluster = {};
        /// The chapter title for a lab outside the course. The header shows it instead of the lab's number.
        QString chapter = {};
    };
    /// Shows the title, course position, runtime and speed of a newly opened lab.
    void begin(const QString& name, const CoursePosition& position);
    /// Resets the header for another run of the same lab.
    void resetRunState();
    void showSnapshot(const lab::Snapshot& snapshot);
    /// Shows that the lab failed to start or has stopped running.
    void showEnded();
    /// Adapts the layout to the size of the page.
    void updateLayout();
    bool isSmall() const { return m_isSmall; }
    /// Switches to or from the calm view, the simplified layout that hides an exercise's details.
    void setCalm(bool isCalm);
    /// Sets the state of the Details button. `canChange` is false for a user's own cluster, which always shows the
    /// details.
    void setHasDetails(bool hasDetails, bool canChange);
    /// Returns true if the header offers the window's menus behind one of its buttons.
    bool replacesMenuBar() const { return m_isSmall || m_isCalmView; }
    /// Adds the step bar, which is shown while the details are hidden.
    void setSteps(StepBar* steps);
    /// Sets the layer toggles that the "More" menu offers when there is no space for the layer bar.
    void setLayers(const QList<QToolButton*>& chips) { m_layerToggles = chips; }

    QMenu* timeMenu() const;
    /// Returns the button that replaces the menu bar in a small window.
    QToolButton* menuButton() const { return m_menu; }
    Worlds* worlds() const { return m_worlds; }

Q_SIGNALS:
    void backRequested();
    void resetRequested();
    void tableToggleRequested();
    void exportRequested();
    void themeToggleRequested();
    void detailsRequested(bool on);

private:
    void makeClock();
    void makeSpeedBox();
    void setUpDetailsButton();
    void buildLayout();
    void updateVisibility();
    void onPauseClicked();
    void showMenus();
    void updatePauseButtonText();
    void fillMoreMenu();
    void updatePositionLabel();
    /// On phone-sized screens, moves the title, the menu button and the back button to a separate row. On larger
    /// screens, moves them to the main row.
    void placeTitle();
    /// Hides a less important label if the title would otherwise be elided.
    void fitTitle();
    void updateTimeControls();
    void applyTheme();

    LabController& m_controller;
    RewindController& m_rewind;
    CoursePosition m_position;
    /// `m_timing` names the lab's timing preset, such as "workshop". `m_summary` describes the nodes if a user's own
    /// cluster is open.
    QString m_timing, m_summary;
    Time m_clockToolTipTime = zeroTime; ///< Lab time for which the clock's tooltip was last updated.
    bool m_hasBegun = false, m_hasEnded = false, m_isSmall = false, m_isCalmView = false, m_allowsCalmView = true;
    QList<QToolButton*> m_layerToggles;

    QToolButton* m_menu;
    QToolButton* m_back;
    QLabel* m_positionLabel;
    StepBar* m_steps = nullptr;
    QToolButton* m_reset;
    QToolButton* m_pause;
    TimeButtons* m_time;
    QLabel* m_liveIndicator;
    QComboBox* m_speed;
    /// A stretching spacer. The calm (simplified) view hides it, so that all controls align to the right.
    QWidget* m_spacer;
    QToolButton* m_details;
    QToolButton* m_worldBadge;
    Worlds* m_worlds; ///< Provides the menu of m_worldBadge.
    QToolButton* m_export;
    QToolButton* m_theme;
    QToolButton* m_more; ///< Opens a menu with the controls that do not fit.
};

} // namespace halab::app
