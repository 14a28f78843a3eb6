#pragma once

#include "classroom/roster.h"
#include "gui/teach/classroom/lesson_cache.h"

#include <QString>
#include <QStringList>

namespace halab::app {

/// The display data of one student in the teacher's window. Names and answers come from students and must be shown as
/// plain text only.
struct SeatView {
    /// The student's status, the most urgent first. Blocked means that the student could not open the class's exercise.
    /// Frozen means that the teacher paused the student's lab.
    enum class State { Blocked, Stuck, CheckFailed, Frozen, InOtherExercise, Offline, Working, Done };

    int number = 0;
    QString name = {};
    int points = 0, step = -1, steps = 0;
    /// The text that tells the teacher where the student is. Normally the title of the student's current step.
    /// Otherwise a status, such as the title of another exercise or the reason why the exercise is not open.
    QString title = {};
    State state = State::Working;
    int minutes = 0; ///< How long the student has been stuck or offline.
    QStringList recentActivity = {}; ///< The last three entries of the student's activity log, oldest first.
    bool isDone = false; ///< The student has finished the class's exercise, regardless of `state`.
    /// True if the student is in the exercise that the class was given, so that `step` and `points` refer to that
    /// exercise.
    bool isInClassExercise = false;

    bool operator==(const SeatView&) const = default;
    bool needsHelp() const { return state == State::Stuck || state == State::Blocked; }
    QString stateText() const; ///< Returns a text such as "stuck for 6 min", or an empty string for State::Working.
    /// Returns a text for screen readers, such as "seat 9, Anna, step 3 of 4, 70 points, stuck for 6 min".
    QString accessibleText() const;
};

SeatView seatViewOf(
    const classroom::Seat& seat, const classroom::ClassTask& task, const LessonCache& lessons, Time now);

/// Returns why a student has not opened the class's exercise. Returns an empty string if the student has opened it or
/// is offline. In the first 10 seconds after the assignment, only definite failures are reported.
QString blockerText(const classroom::Seat& seat, const classroom::ClassTask& task, Time now);

/// Formats one entry of a student's activity log with the texts of its exercise, without the timestamp.
QString formatActivity(const classroom::SeatActivity& note, const LessonCache& lessons);

} // namespace halab::app
