#pragma once

// The teacher's side panel for the selected seats. The teacher can send those students a hint, move them to a step or
// pause their labs. For a single seat, the panel also shows the recent activity.

#include "classroom/roster.h"
#include "gui/teach/classroom/lesson_cache.h"

#include <QFrame>

class QButtonGroup;
class QLineEdit;
class QPushButton;
class QToolButton;
class QVBoxLayout;

namespace halab::app {

class WrapLabel;

class SeatPanel : public QFrame {
    Q_OBJECT

public:
    /// Creates the teacher's side panel for the selected students. `lessons` must outlive the panel.
    explicit SeatPanel(const LessonCache& lessons, QWidget* parent = nullptr);

    void setLesson(const Lesson& lesson);
    void show(const classroom::Roster& roster, const QList<int>& selected, Time now);
    using QWidget::show;
    void focusHint();

Q_SIGNALS:
    void hintRequested(const QList<int>& seats, const QString& text);
    /// Asks to restart the exercise at `step` for the students whose seat numbers are in `seats`.
    void stepRequested(const QList<int>& seats, int step);
    void freezeRequested(const QList<int>& seats, bool on);
    void removeRequested(int seat);
    void watchRequested(int seat);

private:
    QWidget* makeCauseCard();
    QWidget* makeHints();
    QWidget* makeActions();
    void showSingleSeat(const classroom::Seat& seat, const classroom::ClassTask& task, Time now);
    void showMultipleSeats(const classroom::Roster& roster);
    void listHints(int step);
    void sendHint();

    const LessonCache& m_lessons;
    Lesson m_lesson;
    /// Students, identified by their seat numbers. m_selectedSeats holds the selected students. m_stuckAtSameStep holds
    /// all students who are stuck at the current step of the first selected student.
    QList<int> m_selectedSeats, m_stuckAtSameStep;
    int m_hintsStep = -2; ///< The step whose hints are listed; -2 forces a rebuild.
    bool m_areFrozen = false;

    WrapLabel* m_name;
    WrapLabel* m_subtitle;
    QPushButton* m_freeze;
    QFrame* m_details;
    WrapLabel* m_activityLabel;
    WrapLabel* m_causeLabel = nullptr;
    QWidget* m_hintSection = nullptr;
    QWidget* m_actionSection = nullptr;
    QVBoxLayout* m_hintChoicesLayout = nullptr;
    QButtonGroup* m_hints = nullptr;
    QLineEdit* m_customHintEdit = nullptr;
    QPushButton* m_send = nullptr;
    QPushButton* m_sendToStuckButton = nullptr;
    QPushButton* m_watch = nullptr;
    QToolButton* m_sendToStepButton = nullptr;
    QPushButton* m_remove = nullptr;
};

} // namespace halab::app
