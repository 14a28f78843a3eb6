// When a step of a Runner begins anew: with an event that fits its anchor, with a new trial, or by itself.

#include "host/vocabulary.h"
#include "lab/runner/asked_for.h"
#include "lab/runner/runner.h"
#include "lab/runner/time_sum.h"

#include <algorithm>

namespace halab::lab {

namespace runner_attempts_detail {

bool isDownAgain(const Event& start, const EventLog& events)
{
    const auto newest = [&](const char* kind) {
        const auto* found = events.last(kind, [&](const Event& event) { return event.node == start.node; });
        return found ? found->id : 0;
    };
    return std::max(newest(kind::nodeStopped), newest(kind::nodeKilled)) > newest(kind::nodeStarted);
}

} // namespace runner_attempts_detail

/// Whoever plays a step again wants it judged again, also where the attempt before could still succeed.
void Runner::beginPlay()
{
    tell({.kind = Order::Kind::Play});
    if (m_current >= 0)
        m_steps[static_cast<std::size_t>(m_current)].playedFrom = newest() + 1;
}

/// The button was pressed, and the event with which the new attempt begins has not come yet.
bool Runner::awaitsPlay(const Progress& progress) const
{
    return progress.state == StepState::Current && progress.playedFrom > progress.anchor.event;
}

void Runner::forgetAttempt(Progress& progress)
{
    progress.anchor = {};
    progress.failedAt = 0;
    progress.isCounted = false;
    progress.sums.clear();
    for (auto& judge : progress.judges) {
        if (!judge.check().predicate->question())
            judge.reset();
    }
}

/// Of this step, and of the later ones that build on it.
void Runner::forgetAnchors(std::size_t from)
{
    for (auto i = from; i < m_steps.size(); ++i) {
        if (i == from || m_steps[i].step->anchor)
            forgetAttempt(m_steps[i]);
    }
}

void Runner::setAnchor(std::size_t index, const Event& event)
{
    forgetAnchors(index);
    m_steps[index].anchorNode = event.node;
    m_steps[index].takenBackAt = 0;
    m_steps[index].anchor = {.set = true, .event = event.id, .at = event.at};
    if (event.kind == kind::nodeStopped || event.kind == kind::nodeKilled) {
        m_stopped = event.node;
        m_stoppedEvent = event.id;
    }
}

/// What somebody does before a step has asked for it counts where it goes well. Where it has failed, or the node that
/// was started is down again, the step begins as for everybody else: with nothing done. Only a start and a reload can
/// simply be done once more; after anything else the student has to read what went wrong.
void Runner::forgetEarlyFailure(Progress& progress) const
{
    const auto& events = m_evidence.events();
    const auto isAnchor = [&](const Event& event) { return event.id == progress.anchor.event; };
    const auto* start = events.last(kind::nodeStarted, isAnchor);
    const bool isRepeatable = start || events.last(kind::configReloaded, isAnchor);
    const bool isUndone = start && runner_attempts_detail::isDownAgain(*start, events);
    if (!progress.anchor.set || stepPassed(progress) || !(isUndone || (isRepeatable && progress.failedAt != 0)))
        return;
    forgetAttempt(progress);
    progress.failedAt = progress.seenSince; // only what comes from now on is another attempt
    progress.attempts = 0;
}

/// A restart is no stop, and neither is a stop that ends before anything came of it. The step waits for the next one.
void Runner::forgetStopTakenBack(std::size_t index)
{
    auto& progress = m_steps[index];
    const auto& kind = progress.step->anchor->kind;
    const bool isStop = kind == kind::nodeStopping || kind == kind::nodeStopped || kind == kind::nodeKilled;
    const bool isOpen = progress.state == StepState::Waiting || progress.state == StepState::Current;
    if (!isStop || !isOpen || !progress.anchor.set || progress.failedAt != 0)
        return;
    const auto* start = m_evidence.events().first(kind::nodeStarted, progress.anchor.event,
        [&](const Event& event) { return event.node == progress.anchorNode; });
    const auto hasResult = [](const Judge& judge) {
        return !judge.check().guard && (judge.verdict() == Verdict::Pass || judge.isRightSoFar());
    };
    if (!start || asksFor(*progress.step, start->id, m_evidence) || std::ranges::any_of(progress.judges, hasResult))
        return;
    forgetAnchors(index);
    progress.takenBackAt = start->id;
}

bool Runner::provesNothing(const Progress& progress, const Judge& judge)
{
    const auto isBroken = [](const Judge& other) { return other.check().guard && other.verdict() == Verdict::Fail; };
    const auto& check = judge.check();
    const bool waitsForNoMore =
        check.temporal.kind == Temporal::Kind::Never || check.temporal.kind == Temporal::Kind::Count;
    return waitsForNoMore && !judge.isSettled() && !check.guard && check.round.empty() &&
        std::ranges::any_of(progress.judges, isBroken);
}

/// A new trial is judged as a whole: what has passed before it did so with another configuration.
void Runner::updateRounds(Progress& progress)
{
    if (progress.state != StepState::Current || !progress.rounds.look(progress.seenSince, m_evidence))
        return;
    progress.failedAt = 0;
    progress.isCounted = false;
    progress.sums.clear();
    for (auto& judge : progress.judges)
        judge.reset();
}

void Runner::noteSum(Progress& progress, const Judge& judge)
{
    if ((judge.verdict() == Verdict::Pass || judge.isRightSoFar()) && !progress.sums.contains(judge.check().id))
        progress.sums[judge.check().id] = timeSum(judge, m_evidence);
}

bool Runner::isUntouched(const Progress& progress) const
{
    const auto& kind = progress.step->kind;
    const bool asksForDeeds = kind == "do" || kind == "repair" || kind == "diagnose";
    return asksForDeeds && progress.state == StepState::Current && !m_isSolving && m_solved != m_current &&
        m_diary.lastDeed() == 0;
}

/// Where no event begins the step anew, the checks look again by themselves: what the machine's slowness has spoilt at
/// once, what has failed as soon as the student does something about it.
bool Runner::canBeginAgain(const Progress& progress, bool failed) const
{
    if (progress.state != StepState::Current)
        return false;
    return !failed || (!m_isSolving && std::max(m_diary.lastDeed(), progress.playedFrom) > progress.failedAt);
}

void Runner::beginAgain(Progress& progress)
{
    progress.anchor = {.set = true, .event = newest(), .at = m_evidence.now()};
    progress.failedAt = 0;
    progress.isCounted = false;
    for (auto& judge : progress.judges) {
        if (judge.isSettled() && judge.verdict() != Verdict::Pass)
            judge.reset();
    }
}

} // namespace halab::lab
