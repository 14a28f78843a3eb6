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

class TimeLine : public QWidget {
    Q_OBJECT

public:
    explicit TimeLine(Playhead& playhead, QWidget* parent = nullptr);

    void add(const lab::EventBatch& events);
    /// Takes the step titles from `guide`.
    void showGuide(const lab::GuideView& guide);
    void clear();
    TimeBar* bar() const { return m_bar; }
    /// Sets whether the run can branch from a past moment. If not, the button is dimmed but can still be pressed for an
    /// explanation.
    void setChangeable(bool changeable);
    /// Sets whether a finished run, such as a recording, still offers to branch from its moments.
    void offerGoOn(bool offers);
    /// Hides the branch button permanently. Used for external servers that are only watched.
    void refuseGoOn();

Q_SIGNALS:
    /// Emitted when the student wants to continue differently from the displayed moment.
    void goOnWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void applyTheme();

    Playhead& m_playhead;
    TimeBar* m_bar = nullptr;
    QToolButton* m_previous = nullptr;
    QToolButton* m_next = nullptr;
    QLabel* m_now = nullptr;
    QPushButton* m_goOn = nullptr;
    QPushButton* m_live = nullptr;
    std::size_t m_stepsKnown = 0;
    bool m_offersGoOn = false, m_refusesGoOn = false;
};

} // namespace halab::app
