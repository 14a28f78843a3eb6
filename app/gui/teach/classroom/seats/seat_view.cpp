#include "gui/teach/classroom/seats/seat_view.h"

#include "gui/kit/widgets/text/display_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int recentActivityMax = 3;

struct SeatText {
    Q_DECLARE_TR_FUNCTIONS(SeatView)
};

bool isPrediction(const Lesson& lesson, const std::string& id)
{
    const auto* question = findLessonQuestion(lesson, id);
    return question && question->isPrediction;
}

int minutesOf(Duration duration) { return int(std::chrono::floor<std::chrono::minutes>(duration).count()); }

} // namespace

QString SeatView::stateText() const
{
    switch (state) {
    case State::Working:
        return {};
    case State::Stuck:
        return SeatText::tr("stuck for %1 min").arg(minutes);
    case State::CheckFailed:
        return SeatText::tr("failed a check");
    case State::Done:
        return SeatText::tr("done");
    case State::Frozen:
        return SeatText::tr("paused by you");
    case State::Offline:
        if (isDone)
            return SeatText::tr("done, offline");
        return minutes > 0 ? SeatText::tr("offline for %1 min").arg(minutes) : SeatText::tr("offline");
    case State::InOtherExercise:
        return SeatText::tr("another exercise");
    case State::Blocked:
        return SeatText::tr("has not opened it");
    }
    return {};
}

QString SeatView::accessibleText() const
{
    QStringList parts{SeatText::tr("seat %1").arg(number), name};
    if (steps > 0 && step >= 0)
        parts << SeatText::tr("step %1 of %2").arg(std::min(step + 1, steps)).arg(steps);
    parts << SeatText::tr("%1 points").arg(points);
    if (state != State::Working)
        parts << stateText();
    return parts.join(QStringLiteral(", "));
}

QString blockerText(const classroom::Seat& seat, const classroom::ClassTask& task, Time now)
{
    using enum classroom::TaskBlocker;
    constexpr std::chrono::seconds openGracePeriod{10};
    if (!seat.isConnected)
        return {};
    if (seat.taskBlocker == LabMissing)
        return SeatText::tr("does not have this exercise");
    if (seat.taskBlocker == LoadFailed)
        return SeatText::tr("could not load this exercise");
    if (now - seat.taskAssignedAt < openGracePeriod)
        return {};
    if (seat.taskBlocker != None)
        return seat.taskBlocker == AwaitingConfirmation ? SeatText::tr("has not agreed to open it")
                                                        : SeatText::tr("is still loading it");
    return seat.effectiveProgressIn(task.lab) ? QString() : SeatText::tr("no reason is known");
}

SeatView seatViewOf(const classroom::Seat& seat, const classroom::ClassTask& task, const LessonCache& lessons, Time now)
{
    const auto& lesson = lessons.lessonFor(task.lab);
    const auto* taskProgress = seat.effectiveProgressIn(task.lab);
    const bool isDone = taskProgress && taskProgress->isDone();
    const bool isInOtherExercise = !seat.progress.lab.empty() && seat.progress.lab != task.lab;
    const auto& progress = taskProgress && (isDone || !isInOtherExercise) ? *taskProgress : seat.progress;
    const auto blocker = isDone ? QString() : blockerText(seat, task, now);
    SeatView view{.number = seat.number,
        .name = sanitizeLine(seat.name),
        .points = progress.points,
        .step = progress.step,
        .steps = progress.stepCount,
        .isDone = isDone,
        .isInClassExercise = progress.lab == task.lab && progress.step >= 0};
    const auto stuck = seat.stuckFor(now);
    if (!seat.isConnected) {
        view.state = SeatView::State::Offline;
        view.minutes = minutesOf(now - seat.lastContactAt);
    } else if (!blocker.isEmpty()) {
        view.state = SeatView::State::Blocked;
    } else if (seat.isFrozen) {
        view.state = SeatView::State::Frozen;
    } else if (isDone) {
        view.state = SeatView::State::Done;
    } else if (isInOtherExercise) {
        view.state = SeatView::State::InOtherExercise;
    } else if (stuck > Duration::zero()) {
        view.state = SeatView::State::Stuck;
        view.minutes = minutesOf(stuck);
    } else if (!seat.progress.failedCheck.empty()) {
        view.state = SeatView::State::CheckFailed;
    }
    view.title = !blocker.isEmpty()           ? blocker
        : isInOtherExercise && isDone         ? SeatText::tr("now: %1").arg(lessons.lessonFor(seat.progress.lab).title)
        : isInOtherExercise                   ? lessons.lessonFor(progress.lab).title
        : progress.isDone()                   ? QString()
        : progress.step < 0                   ? SeatText::tr("starting…")
        : progress.step < lesson.steps.size() ? lesson.steps[progress.step].title
                                              : SeatText::tr("step %1").arg(progress.step + 1);
    const auto count = std::min<std::size_t>(recentActivityMax, seat.activityLog.size());
    for (auto note = seat.activityLog.end() - std::ptrdiff_t(count); note != seat.activityLog.end(); ++note)
        view.recentActivity << formatActivity(*note, lessons);
    return view;
}

QString formatActivity(const classroom::SeatActivity& note, const LessonCache& lessons)
{
    using Kind = classroom::SeatActivity::Kind;
    const auto& lesson = lessons.lessonFor(note.lab);
    const auto value = answerText(lesson, note.question, note.value);
    switch (note.kind) {
    case Kind::Joined:
        return SeatText::tr("Joined");
    case Kind::Disconnected:
        return SeatText::tr("Lost the connection");
    case Kind::Reconnected:
        return SeatText::tr("Reconnected");
    case Kind::StepReached:
        return SeatText::tr("Started step %1: %2").arg(note.step + 1).arg(lesson.steps.value(note.step).title);
    case Kind::AnsweredRight:
        return SeatText::tr("Answered “%1”: right").arg(value);
    case Kind::AnsweredWrong:
        return isPrediction(lesson, note.question) ? SeatText::tr("Predicted “%1”").arg(value)
                                                   : SeatText::tr("Answered “%1”: wrong").arg(value);
    case Kind::CheckFailed:
        return SeatText::tr("Failed the check “%1”").arg(sanitizeLine(note.value));
    case Kind::HintTaken:
        return SeatText::tr("Used a hint");
    case Kind::HintSent:
        return SeatText::tr("You sent a hint: %1").arg(sanitizeLine(note.value));
    case Kind::ExerciseDone:
        return SeatText::tr("Finished the exercise");
    }
    return {};
}

} // namespace halab::app
