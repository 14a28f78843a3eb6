#pragma once

// The header bar of a running lab: its title, steps, time controls, speed and runtime. Its "More" button replaces the
// menu bar. The details add controls in the free space in the middle, so that no other button moves.

#include "exercise/snapshot.h"
#include "gui/workspace/panes/run_header_bar.h"

#include <optional>

class QComboBox;
class QMenu;

namespace halab::app {

class DesignCommandBar;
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
        /// For a user's own cluster, a title that says what the cluster was created from. Empty for other labs.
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
    /// Sets the state of the Details button. Only an exercise has the button; a cluster always shows the details.
    void setHasDetails(bool hasDetails, bool isExercise);
    /// Leaves out what the calm view has not revealed yet. `stage` is std::nullopt outside that view. If `isAvailable`,
    /// the "More" menu switches it on and off.
    void setCalmStage(const std::optional<lab::CalmStage>& stage, bool isAvailable);
    void setSteps(StepBar* steps);
    /// Places a button that is visible only in a lab with incidents.
    void setIncidentButton(QWidget* button);
    /// Sets the actions that show or hide each kind of link. The "More" menu has them while "Details" is switched on.
    void setLayers(const QList<QAction*>& actions) { m_layerActions = actions; }
    /// Places the commands of a user's own cluster, which take the place of the rarer controls.
    void setCommandBar(DesignCommandBar* bar);
    QMenu* timeMenu() const;
    /// Sets the window's main menu. The header's "More" menu lists its entries, as a replacement for the menu bar.
    void setWindowMenu(QMenu* menu) { m_windowMenu = menu; }
    Worlds* worlds() const { return m_worlds; }

Q_SIGNALS:
    void backRequested();
    void resetRequested();
    void tableToggleRequested();
    void exportRequested();
    void presentRequested();
    void themeToggleRequested();
    void detailsRequested(bool on);
    void everythingRequested(bool on); ///< The user leaves the calm view, or returns to it.

protected:
    bool event(QEvent* event) override;

private:
    void makeSpeedBox();
    void buildLayout();
    void updateVisibility();
    void onPauseClicked();
    void updatePauseButtonText();
    void fillMoreMenu();
    void updatePositionLabel();
    /// Gives the title and the back button a row of their own on phone-sized screens.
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
    bool m_hasBegun = false, m_hasEnded = false, m_isSmall = false, m_isExercise = true, m_hasOpenIncident = false;
    std::optional<lab::CalmStage> m_calmStage;
    bool m_isCalmViewAvailable = false;
    QList<QAction*> m_layerActions;
    DesignCommandBar* m_commandBar = nullptr;

    QMenu* m_windowMenu = nullptr;
    QToolButton* m_back;
    QLabel* m_positionLabel;
    StepBar* m_steps = nullptr;
    QToolButton* m_reset;
    QToolButton* m_pause;
    TimeButtons* m_time;
    QLabel* m_liveIndicator;
    QComboBox* m_speed;
    QToolButton* m_details;
    QToolButton* m_everything;
    QToolButton* m_worldBadge;
    /// Controls the header's runtime badge (m_worldBadge). The badge's menu switches the lab between runtimes, such as
    /// simulated and loopback.
    Worlds* m_worlds;
    QToolButton* m_export;
    QToolButton* m_present;
    QToolButton* m_more; ///< Opens a menu with the controls that do not fit.
};

} // namespace halab::app
