#include "lab/live/stop_points.h"

#include "base/i18n.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Returns true if `event` gossips a silence or a notification log entry, as opposed to membership.
bool isStateGossip(const Event& event)
{
    const auto message = event.kind == kind::gossipSend ? event.fieldText("message") : std::string();
    return message == "silence" || message == "nflog";
}

} // namespace

/// Returns true if `event` is the first time that the originator gossips an update to a peer. Retransmissions and
/// forwarding by other members do not count.
bool StopPoints::isFirstGossipSend(const Event& event)
{
    if (!isStateGossip(event))
        return false;
    constexpr std::size_t rememberedMax = 1000;
    if (m_seenGossip.size() >= rememberedMax)
        m_seenGossip.erase(m_seenGossip.begin());
    if (!m_seenGossip.emplace(event.cause, field::to(event)).second)
        return false;
    const auto isCause = [&](const Event& e) { return e.id == event.cause; };
    return !m_evidence.events().last(kind::silenceMerged, isCause) &&
        !m_evidence.events().last(kind::nflogMerged, isCause);
}

void StopPoints::recordScenePause()
{
    m_runUntil = RunUntil::Nothing;
    m_lastPauseCondition = nullptr;
    m_lastPause = {
        .number = m_lastPause.number + 1, .event = m_latestEvent, .text = I18n::tr("The demo has paused the lab.")};
}

bool StopPoints::shouldPauseBeforeStep()
{
    if (!choosesPauses() || !m_waitsForReader || m_runner.currentStep() <= 0 || !m_runner.dependsOnTime())
        return false;
    m_runUntil = RunUntil::Nothing;
    m_lastPauseCondition = nullptr;
    m_lastPause = {
        .number = m_lastPause.number + 1, .event = m_latestEvent, .text = {}, .beforeStep = m_runner.currentStep()};
    return true;
}

bool StopPoints::matchesRunUntil(const Event& event)
{
    const bool isNewGossip = isFirstGossipSend(event); // also marks it as seen
    switch (m_runUntil) {
    case RunUntil::Nothing:
    case RunUntil::Scene: // the DemoDirector decides
        return false;
    case RunUntil::Notification:
        return event.kind == kind::notificationSend;
    case RunUntil::Decision:
        return event.kind == kind::decision;
    case RunUntil::Check:
        return event.kind == kind::checkChanged && event.fieldText("verdict") != verdictName(ExerciseVerdict::Unknown);
    case RunUntil::NextEvent:
        break;
    }
    return isNewGossip || event.kind == kind::alertPost || event.kind == kind::notificationSend ||
        (event.kind != kind::labPace && !formatNotableEvent(event).empty());
}

/// Returns true if `event` triggers `step.pauses[index]`, a pause defined by the exercise. The pause can trigger again
/// if the student resumed without doing what the step asks. It does not trigger within 5 s of the previous matching
/// event, because some events occur constantly and two servers often report the same thing at once.
bool StopPoints::triggersLabPause(const Step& step, std::size_t index, const Event& event)
{
    constexpr Duration retriggerGapMin = std::chrono::seconds{5};
    const auto& pause = step.pauses[index];
    if (!fits(event, pause.on, m_evidence))
        return false;
    const std::pair key{step.id, index};
    if (const auto before = m_pauseTriggerTimes.find(key); before != m_pauseTriggerTimes.end()) {
        const auto last = std::exchange(before->second, event.at);
        if (event.at - last < retriggerGapMin || !m_runner.awaitsAnchor())
            return false;
    }
    if (pause.when && pause.when->evaluate({}, m_evidence).truth != Truth::True)
        return false;
    m_pauseTriggerTimes[key] = event.at;
    return true;
}

bool StopPoints::shouldPauseAt(const Event& event)
{
    std::string text;
    PredicatePtr when;
    bool byLab = false;
    const auto* step = choosesPauses() && !m_runner.isPreparing() ? m_runner.step() : nullptr;
    for (std::size_t i = 0; step && i < step->pauses.size() && !byLab; ++i) {
        const auto& pause = step->pauses[i];
        if (!triggersLabPause(*step, i, event))
            continue;
        text =
            fillText(pause.say, {{"from", field::from(event).empty() ? event.node : field::from(event)}}, m_evidence);
        when = pause.when;
        byLab = true;
    }
    const bool isRequested = matchesRunUntil(event);
    if (!isRequested && !byLab)
        return false;
    m_runUntil = RunUntil::Nothing;
    m_lastPauseCondition = when;
    m_lastPause = {.number = m_lastPause.number + 1,
        .event = event.id,
        .text = text.empty() ? describePause(event) : text,
        .byLab = byLab};
    return true;
}

void StopPoints::onEvent(const Event& event)
{
    m_latestEvent = event.id;
    if (const auto by = m_lastPauseCondition ? field::actor(event) : std::string(); by == "student" || by == "api")
        m_lastUserAction = event.id;
}

PauseView StopPoints::lastPause() const
{
    auto out = m_lastPause;
    if (m_lastPauseCondition && m_lastUserAction > m_lastPause.event &&
        m_lastPauseCondition->evaluate({}, m_evidence).truth == Truth::False)
        out.text = I18n::tr("The lab is still paused.") + ' ' + wordAction({.verb = "continue"}, m_exercise) + '.';
    return out;
}

std::string StopPoints::describePause(const Event& event) const
{
    if (event.kind == kind::checkChanged) {
        const auto* check = m_exercise.check(event.fieldText("check"));
        return formatText(event.fieldText("verdict") == verdictName(ExerciseVerdict::Pass)
                ? I18n::tr("%1: yes", "a check")
                : I18n::tr("%1: no", "a check"),
            {check ? fillText(check->title, {}, m_evidence) : event.fieldText("check")});
    }
    return describeEvent(event);
}

} // namespace halab::lab
