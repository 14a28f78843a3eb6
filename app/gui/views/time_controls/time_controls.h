#pragma once

// The timeline controls shared by all views: buttons for the previous and next important event, the TimeBar and the
// live lab clock. While the past is shown, it adds buttons to return to the present or to branch off ("Go on from
// here").

#include "exercise/snapshot.h"

#include <QWidget>

class QLabel;
class QPushButton;
class QToolButton;

namespace halab::app {

class Playhead;
class TimeBar;

class TimeControls : public QWidget {
    Q_OBJECT

public:
    explicit TimeControls(Playhead& playhead, QWidget* parent = nullptr);

    void addEvents(const lab::EventBatch& events);
    /// Takes the step titles from `guide`.
    void showGuide(const lab::GuideView& guide);
    void clear();
    TimeBar* bar() const { return m_bar; }
    /// Sets whether the user can start an alternative run (a branch) from an earlier time. If not, the branch button is
    /// dimmed, but can still be pressed for an explanation.
    void setBranchable(bool branchable);
    /// Sets whether a finished run, such as a recording, still offers to start a new branch at the displayed time.
    void setOffersBranchAfterEnd(bool offers);
    /// Hides the branch button permanently. Used for external servers that are only watched.
    void disableBranching();

Q_SIGNALS:
    /// Emitted when the student asks to start an alternative run from the point in time being displayed.
    void branchRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void applyTheme();

    Playhead& m_playhead;
    TimeBar* m_bar = nullptr;
    QToolButton* m_previousMarkButton = nullptr;
    QToolButton* m_nextMarkButton = nullptr;
    QLabel* m_labClockLabel = nullptr;
    QPushButton* m_branchButton = nullptr;
    QPushButton* m_liveButton = nullptr;
    std::size_t m_knownStepCount = 0;
    bool m_offersBranchAfterEnd = false, m_isBranchingDisabled = false;
};

} // namespace halab::app
