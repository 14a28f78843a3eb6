#include "gui/teach/classroom/seat_view.h"

#include "gui/kit/widgets/shown_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int latelyMax = 3;

struct SeatText {
    Q_DECLARE_TR_FUNCTIONS(SeatView)
};

bool isPrediction(const Lesson& lesson, const std::string& id)
{
    const auto* question = questionOf(lesson, id);
    return question && question->isPrediction;
}

int minutesOf(Duration span) { return int(std::chrono::floor<std::chrono::minutes>(span).count()); }

} // namespace

QString SeatView::stateText() const
{
    switch (state) {
    case State::Working:
        return {};
    case State::Stuck:
        return SeatText::tr("stuck for %1 min").arg(minutes);
    case State::Done:
        return SeatText::tr("done");
    case State::Frozen:
        return SeatText::tr("paused by you");
    case State::Gone:
        if (isDone)
            return SeatText::tr("done, offline");
        return minutes > 0 ? SeatText::tr("offline for %1 min").arg(minutes) : SeatText::tr("offline");
    case State::Elsewhere:
        return SeatText::tr("another exercise");
    case State::Hindered:
        return SeatText::tr("has not opened it");
    }
    return {};
}

QString SeatView::spoken() const
{
    QStringList parts{SeatText::tr("seat %1").arg(number), name};
    if (steps > 0 && step >= 0)
        parts << SeatText::tr("step %1 of %2").arg(std::min(step + 1, steps)).arg(steps);
    parts << SeatText::tr("%1 points").arg(points);
    if (state != State::Working)
        parts << stateText();
    return parts.join(QStringLiteral(", "));
}

QString hindranceText(const classroom::Seat& seat, const classroom::Task& task, Time now)
{
    using enum classroom::Hindrance;
    constexpr std::chrono::seconds opensWithin{10};
    if (!seat.isHere)
        return {};
    if (seat.hindrance == Missing)
        return SeatText::tr("does not have this exercise");
    if (seat.hindrance == Broken)
        return SeatText::tr("could not load this exercise");
    const bool lacksIt = !seat.standingIn(task.lab);
    if (lacksIt && task.isOwn && !seat.takesLabs)
        return SeatText::tr("older HA Lab, cannot receive it");
    if (now - seat.taskAt < opensWithin)
        return {};
    if (seat.hindrance != None)
        return seat.hindrance == Asked ? SeatText::tr("has not agreed to open it")
                                       : SeatText::tr("is still loading it");
    if (!lacksIt)
        return {};
    return seat.takesLabs ? SeatText::tr("no reason is known") : SeatText::tr("older HA Lab, may not have it");
}

SeatView seatViewOf(const classroom::Seat& seat, const classroom::Task& task, const Lessons& lessons, Time now)
{
    const auto& lesson = lessons.of(task.lab);
    const auto* standing = seat.standingIn(task.lab);
    const bool isDone = standing && standing->isDone();
    const bool isElsewhere = !seat.progress.lab.empty() && seat.progress.lab != task.lab;
    const auto& progress = standing && (isDone || !isElsewhere) ? *standing : seat.progress;
    const auto hindrance = isDone ? QString() : hindranceText(seat, task, now);
    SeatView view{.number = seat.number,
        .name = shownLine(seat.name),
        .points = progress.points,
        .step = progress.step,
        .steps = progress.steps,
        .isDone = isDone,
        .isCounted = progress.lab == task.lab && progress.step >= 0};
    const auto stuck = seat.stuckFor(now);
    if (!seat.isHere) {
        view.state = SeatView::State::Gone;
        view.minutes = minutesOf(now - seat.heardAt);
    } else if (!hindrance.isEmpty()) {
        view.state = SeatView::State::Hindered;
    } else if (seat.isFrozen) {
        view.state = SeatView::State::Frozen;
    } else if (isDone) {
        view.state = SeatView::State::Done;
    } else if (isElsewhere) {
        view.state = SeatView::State::Elsewhere;
    } else if (stuck > Duration::zero()) {
        view.state = SeatView::State::Stuck;
        view.minutes = minutesOf(stuck);
    }
    view.title = !hindrance.isEmpty()         ? hindrance
        : isElsewhere && isDone               ? SeatText::tr("now: %1").arg(lessons.of(seat.progress.lab).title)
        : isElsewhere                         ? lessons.of(progress.lab).title
        : progress.isDone()                   ? QString()
        : progress.step < 0                   ? SeatText::tr("starting…")
        : progress.step < lesson.steps.size() ? lesson.steps[progress.step].title
                                              : SeatText::tr("step %1").arg(progress.step + 1);
    const auto count = std::min<std::size_t>(latelyMax, seat.notes.size());
    for (auto note = seat.notes.end() - std::ptrdiff_t(count); note != seat.notes.end(); ++note)
        view.lately << noteText(*note, lessons);
    return view;
}

QString noteText(const classroom::Note& note, const Lessons& lessons)
{
    using Kind = classroom::Note::Kind;
    const auto& lesson = lessons.of(note.lab);
    const auto value = answerText(lesson, note.question, note.value);
    switch (note.kind) {
    case Kind::Joined:
        return SeatText::tr("Joined");
    case Kind::Gone:
        return SeatText::tr("Lost the connection");
    case Kind::Back:
        return SeatText::tr("Reconnected");
    case Kind::Step:
        return SeatText::tr("Started step %1: %2").arg(note.step + 1).arg(lesson.steps.value(note.step).title);
    case Kind::Right:
        return SeatText::tr("Answered “%1”: right").arg(value);
    case Kind::Wrong:
        return isPrediction(lesson, note.question) ? SeatText::tr("Predicted “%1”").arg(value)
                                                   : SeatText::tr("Answered “%1”: wrong").arg(value);
    case Kind::Hint:
        return SeatText::tr("Used a hint");
    case Kind::HintSent:
        return SeatText::tr("You sent a hint: %1").arg(shownLine(note.value));
    case Kind::Done:
        return SeatText::tr("Finished the exercise");
    }
    return {};
}

} // namespace halab::app
