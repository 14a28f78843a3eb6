#pragma once

// The run's time for all views: back and forth by what mattered, the line itself, the clock of the lab that goes on,
// and, in the past alone, the way back to it, or on from here.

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
    /// Takes the names of the steps from it.
    void showGuide(const lab::GuideView& guide);
    void clear();
    TimeBar* bar() const { return m_bar; }
    /// Whether the past can be changed. Where it cannot, the button is muted and says why when it is pressed.
    void setChangeable(bool changeable);
    /// Of a run that is over: whether it can go on from its moments all the same.
    void offerGoOn(bool offers);
    /// Of servers that are only watched: nobody can go on from a moment of theirs.
    void refuseGoOn();

Q_SIGNALS:
    /// The student wants to do something else from the moment that is shown.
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
