#pragma once

// The teacher's side panel for the selected seats. It shows their recent activity, and can send a hint, move them to a
// step or pause them.

#include "classroom/roster.h"
#include "gui/teach/classroom/lessons.h"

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
    /// `lessons` must outlive the panel.
    explicit SeatPanel(const Lessons& lessons, QWidget* parent = nullptr);

    void setLesson(const Lesson& lesson);
    void show(const classroom::Roster& roster, const QList<int>& chosen, Time now);
    using QWidget::show;
    void focusHint();

Q_SIGNALS:
    void hintWanted(const QList<int>& seats, const QString& text);
    /// Asks to restart the exercise of `seats` at `step`.
    void stepWanted(const QList<int>& seats, int step);
    void freezeWanted(const QList<int>& seats, bool on);
    void removeWanted(int seat);
    void watchWanted(int seat);

private:
    QWidget* makeHints();
    QWidget* makeVerbs();
    void showOne(const classroom::Seat& seat, const classroom::Task& task, Time now);
    void showSeveral(const classroom::Roster& roster);
    void offerHints(int step);
    void send();

    const Lessons& m_lessons;
    Lesson m_lesson;
    /// The selected seats, and all seats that are stuck at the same step as the first of them.
    QList<int> m_chosen, m_stuckHere;
    int m_step = -2; ///< The step whose hints are listed; -2 forces a rebuild.
    bool m_areFrozen = false;

    WrapLabel* m_name;
    WrapLabel* m_place;
    QPushButton* m_freeze;
    QFrame* m_details;
    WrapLabel* m_notes;
    QWidget* m_help = nullptr;
    QWidget* m_verbs = nullptr;
    QVBoxLayout* m_choices = nullptr;
    QButtonGroup* m_hints = nullptr;
    QLineEdit* m_own = nullptr;
    QPushButton* m_send = nullptr;
    QPushButton* m_sendStuck = nullptr;
    QPushButton* m_watch = nullptr;
    QToolButton* m_begin = nullptr;
    QPushButton* m_remove = nullptr;
};

} // namespace halab::app
