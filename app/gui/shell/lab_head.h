#pragma once

// The head of a lab that runs: which one it is, its time and speed, and in which world its nodes live. In the calm view
// of an exercise it has the steps and little else. There, and in a small window, it also stands for the menu bar, and
// what is seldom needed goes behind a button.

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

    /// Where a lab stands among the exercises. 0: it is not among them.
    struct Place {
        int number = 0, count = 0;
        bool isChallenge = false; ///< then it is counted among those
        QString cluster = {}; ///< what one of one's own was made from
        QString chapter = {}; ///< said in place of the number of a lab that is not of the course
    };
    void begin(const QString& name, const Place& place);
    /// Another run of the same lab.
    void forgetRun();
    void showSnapshot(const lab::Snapshot& snapshot);
    /// The lab cannot run, or not any more.
    void end();
    /// To the size of the page.
    void fit();
    bool isSmall() const { return m_isSmall; }
    void setCalm(bool isCalm);
    /// Clusters of one's own have no calm view to switch to.
    void setHasDetails(bool hasDetails, bool canChange);
    /// The menus are behind one of its buttons.
    bool hasMenus() const { return m_isSmall || m_isCalm; }
    /// For the calm view.
    void setSteps(StepBar* steps);
    /// They go behind "More" where the picture has no room for them.
    void setLayers(const QList<QToolButton*>& chips) { m_layers = chips; }

    QMenu* timeMenu() const;
    /// In a small window it stands for the menu bar.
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
    void placeTitle();
    void fitTitle();
    void showTime();
    void applyTheme();

    LabController& m_controller;
    Rewind& m_rewind;
    Place m_place;
    QString m_timing, m_summary; ///< the latter of a cluster of one's own
    Time m_datedAt = zeroTime; ///< of the clock's tool tip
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
    QWidget* m_gap; ///< the calm view has all on the right
    QToolButton* m_details;
    QToolButton* m_badge;
    Worlds* m_worlds; ///< behind the badge
    QToolButton* m_export;
    QToolButton* m_theme;
    QToolButton* m_more; ///< what a small head has no room for
};

} // namespace halab::app
