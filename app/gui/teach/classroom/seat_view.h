#pragma once

#include "classroom/roster.h"
#include "gui/teach/classroom/lessons.h"

#include <QString>
#include <QStringList>

namespace halab::app {

/// A seat as the teacher's window shows it. Names and answers come from students: they are texts here, and stay texts.
struct SeatView {
    enum class State { Working, Stuck, Done, Frozen, Gone, Elsewhere, Hindered };

    int number = 0;
    QString name = {};
    int points = 0, step = -1, steps = 0;
    QString title = {}; ///< of its step, or what else there is to say
    State state = State::Working;
    int minutes = 0; ///< since when it is stuck or gone
    QStringList lately = {}; ///< the last three things that it did
    bool isDone = false; ///< with the exercise of the class, whatever the state is
    bool isCounted = false; ///< step and points are of that exercise

    bool operator==(const SeatView&) const = default;
    bool needsHelp() const { return state == State::Stuck || state == State::Hindered; }
    QString stateText() const; ///< "stuck for 6 min"; empty where it works
    QString spoken() const; ///< "seat 9, Anna, step 3 of 4, 70 points, stuck for 6 min"
};

SeatView seatViewOf(const classroom::Seat& seat, const classroom::Task& task, const Lessons& lessons, Time now);

/// Why a student who is here has not opened the exercise of the class; empty if she has, or may be about to.
QString hindranceText(const classroom::Seat& seat, const classroom::Task& task, Time now);

/// One thing that a seat did, in the words of the exercise in which it was; without its time.
QString noteText(const classroom::Note& note, const Lessons& lessons);

} // namespace halab::app
