#include "lab/live/stop_points.h"

#include "base/words.h"
#include "host/vocabulary.h"
#include "lab/words/event_words.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::lab {

namespace stop_points_detail {

/// Returns true if `event` gossips a silence or a notification log entry, as opposed to membership.
bool isToldByGossip(const Event& event)
{
    const auto message = event.kind == kind::gossipSend ? event.fieldText("message") : std::string();
    return message == "silence" || message == "nflog";
}

} // namespace stop_points_detail

/// Returns true if `event` is the first time that the originator gossips an update to a peer. Retransmissions and
/// forwarding by other members do not count.
bool StopPoints::isFirstTelling(const Event& event)
{
    if (!stop_points_detail::isToldByGossip(event))
        return false;
    constexpr std::size_t rememberedMax = 1000;
    if (m_told.size() >= rememberedMax)
        m_told.erase(m_told.begin());
    if (!m_told.emplace(event.cause, event.fieldText("to")).second)
        return false;
    const auto isCause = [&](const Event& e) { return e.id == event.cause; };
    return !m_evidence.events().last(kind::silenceMerged, isCause) &&
        !m_evidence.events().last(kind::nflogMerged, isCause);
}

/// Returns true if `event` is narrated, starts or passes a step, finishes the lab, or fails a check of the current
/// step.
bool StopPoints::isMoment(const Event& event) const
{
    static constexpr std::array<std::string_view, 3> steps{kind::stepStarted, kind::stepPassed, kind::labFinished};
    if (m_runner.narrationAt(event.id) != nullptr || std::ranges::find(steps, event.kind) != steps.end())
        return true;
    const auto* step = m_runner.step();
    return event.kind == kind::checkChanged && event.fieldText("verdict") == verdictName(Verdict::Fail) && step &&
        step->id == event.fieldText("step");
}

bool StopPoints::isBefore(const std::string& question)
{
    if (m_until != RunUntil::Moment || !m_asked.insert(question).second)
        return false;
    m_until = RunUntil::Nothing;
    m_when = nullptr;
    m_last = {.number = m_last.number + 1, .event = m_newest, .text = {}, .question = question};
    return true;
}

bool StopPoints::isBeforeStep()
{
    if (!m_hasLabPauses || !m_waitsForReader || m_runner.currentStep() <= 0 || !m_runner.dependsOnTime())
        return false;
    m_until = RunUntil::Nothing;
    m_when = nullptr;
    m_last = {.number = m_last.number + 1, .event = m_newest, .text = {}, .beforeStep = m_runner.currentStep()};
    return true;
}

bool StopPoints::isAsked(const Event& event)
{
    const bool isTold = isFirstTelling(event); // also marks it as seen
    switch (m_until) {
    case RunUntil::Nothing:
        return false;
    case RunUntil::Notification:
        return event.kind == kind::notificationSend;
    case RunUntil::Decision:
        return event.kind == kind::decision;
    case RunUntil::Moment:
        return isMoment(event);
    case RunUntil::Check:
        return event.kind == kind::checkChanged && event.fieldText("verdict") != verdictName(Verdict::Unknown);
    case RunUntil::NextEvent:
        break;
    }
    return isTold || event.kind == kind::alertPost || event.kind == kind::notificationSend ||
        (event.kind != kind::labPace && !sentenceOf(event).empty());
}

/// Returns true if `event` triggers pause `index` of `step`. A pause triggers again if the student continued without
/// doing what the step asks. Events in quick succession do not retrigger it: some occur constantly, and two servers
/// often report the same thing at once.
bool StopPoints::isPause(const Step& step, std::size_t index, const Event& event)
{
    constexpr Duration momentsApart = std::chrono::seconds{5};
    const auto& pause = step.pauses[index];
    if (!fits(event, pause.on, m_evidence))
        return false;
    const std::pair place{step.id, index};
    if (const auto before = m_paused.find(place); before != m_paused.end()) {
        const auto last = std::exchange(before->second, event.at);
        if (event.at - last < momentsApart || !m_runner.awaitsAnchor())
            return false;
    }
    if (pause.when && pause.when->judge({}, m_evidence).truth != Truth::True)
        return false;
    m_paused[place] = event.at;
    return true;
}

bool StopPoints::isAt(const Event& event)
{
    m_newest = event.id;
    std::string text, asWritten;
    PredicatePtr when;
    bool byLab = false;
    const auto* step = m_hasLabPauses ? m_runner.step() : nullptr;
    for (std::size_t i = 0; step && i < step->pauses.size() && !byLab; ++i) {
        const auto& pause = step->pauses[i];
        if (!isPause(*step, i, event))
            continue;
        text = fillText(
            pause.say, {{"from", event.fieldText("from").empty() ? event.node : event.fieldText("from")}}, m_evidence);
        asWritten = pause.say;
        when = pause.when;
        byLab = true;
    }
    const bool isWanted = isAsked(event);
    if (!isWanted && !byLab)
        return false;
    const bool isMoment = m_until == RunUntil::Moment && !byLab; // at the end of a step, the guide shows the result
    if (const auto* said = m_runner.narrationAt(event.id); said && isMoment) {
        text = m_runner.narration();
        asWritten = said->say;
    }
    m_until = RunUntil::Nothing;
    m_when = when;
    m_last = {.number = m_last.number + 1,
        .event = event.id,
        .text = text.empty() && !isMoment ? inWords(event) : text,
        .asWritten = asWritten,
        .byLab = byLab};
    return true;
}

void StopPoints::note(const Event& event)
{
    if (const auto by = m_when ? event.fieldText("by") : std::string(); by == "student" || by == "api")
        m_actedAt = event.id;
}

PauseView StopPoints::last() const
{
    auto out = m_last;
    if (m_when && m_actedAt > m_last.event && m_when->judge({}, m_evidence).truth == Truth::False) {
        out.text = Words::tr("The lab is still paused. Press “Continue”.");
        out.asWritten.clear();
    }
    return out;
}

std::string StopPoints::inWords(const Event& event) const
{
    const auto to = event.fieldText("to");
    if (event.kind == kind::gossipSend)
        return filled(event.fieldText("message") == "silence" ? Words::tr("%1 sends a silence to %2")
                                                              : Words::tr("%1 sends its notification log to %2"),
            {event.node, to});
    if (event.kind == kind::alertPost)
        return filled(Words::tr("%1 sends %2 to %3"), {event.node, event.fieldText("alertname"), to});
    if (event.kind == kind::notificationSend)
        return filled(Words::tr("%1 notifies %2"), {event.node, to});
    if (event.kind == kind::checkChanged) {
        const auto* check = m_exercise.check(event.fieldText("check"));
        return filled(event.fieldText("verdict") == verdictName(Verdict::Pass) ? Words::tr("%1: yes", "a check")
                                                                               : Words::tr("%1: no", "a check"),
            {check ? fillText(check->title, {}, m_evidence) : event.fieldText("check")});
    }
    return withNode(event, sentenceOf(event));
}

} // namespace halab::lab
