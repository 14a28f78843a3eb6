#include "lab/runner/round_tracker.h"

#include "exercise/vocabulary.h"
#include "explain/notification_count.h"
#include "lab/predicates/occurrence_predicate.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Counts the notifications in one round (one repetition of a step's experiment), and measures the time to the first
/// notification. Stores both in `out`. Ignores notifications after the time window of the check that `judge` evaluates,
/// because they may belong to the next round.
void countRoundNotifications(const Judge& judge, const Evidence& evidence, RoundView& out)
{
    const auto& anchor = judge.anchor();
    const auto& window = judge.check().temporal;
    std::vector<Duration> arrivals;
    for (const auto* event : judge.check().predicate->asOccurrence()->matchingEvents(
             {.since = anchor.event, .notBefore = anchor.at}, evidence))
        arrivals.push_back(event->at - anchor.at);
    const auto counted = explain::countNotifications(arrivals, Duration::zero(), window.to + window.tolerance);
    out.notificationCount = counted.count;
    if (counted.count > 0)
        out.timeToFirstNotification = arrivals[counted.firstIndex];
}

} // namespace

bool RoundTracker::update(EventId since, const Evidence& evidence)
{
    if (!m_step || m_step->rounds.empty())
        return false;
    const auto isRound = [](const std::string& name) {
        return [&name](const Event& event) { return event.fieldText("round") == name; };
    };
    const auto* trial = evidence.events().last(kind::roundStarted, isRound(m_step->rounds.front().name));
    if (!trial || trial->id < since)
        return false;
    const bool isNew = trial->id != m_trialStart;
    if (isNew)
        m_anchors.clear();
    m_trialStart = trial->id;
    for (const auto& [name, title] : m_step->rounds) {
        const auto* started = evidence.events().first(kind::roundStarted, m_trialStart, isRound(name));
        if (!started)
            break;
        m_currentRound = name;
        auto& anchor = m_anchors[name];
        const auto* event = anchor.set ? nullptr : firstFit(*m_step->roundAnchor, started->id, evidence);
        if (event)
            anchor = {.set = true, .event = event->id, .at = event->at};
    }
    return isNew;
}

const Judge::Anchor& RoundTracker::anchor(const std::string& round) const
{
    static const Judge::Anchor none;
    const auto found = m_anchors.find(round);
    return found == m_anchors.end() ? none : found->second;
}

std::vector<RoundView> RoundTracker::view(
    const std::vector<CheckView>& checks, const std::vector<Judge>& judges, const Evidence& evidence) const
{
    std::vector<RoundView> out;
    if (!m_step)
        return out;
    out.reserve(m_step->rounds.size());
    for (const auto& [name, title] : m_step->rounds) {
        auto& round = out.emplace_back(RoundView{.name = name, .title = title, .verdict = ExerciseVerdict::Pass});
        for (std::size_t i = 0; i < checks.size() && i < judges.size(); ++i) {
            const auto& check = checks[i];
            if (check.round != name)
                continue;
            round.points += check.points;
            round.earned += check.earned;
            if (check.verdict == ExerciseVerdict::Fail && round.verdict != ExerciseVerdict::Fail)
                round.text = judges[i].hasGenericText() ? check.title + ": " + check.text : check.text;
            if (check.verdict != ExerciseVerdict::Pass && round.verdict != ExerciseVerdict::Fail)
                round.verdict = check.verdict;
            if (round.notificationCount < 0 && anchor(name).set &&
                judges[i].check().temporal.kind == Temporal::Kind::Count)
                countRoundNotifications(judges[i], evidence, round);
        }
        round.running = m_currentRound == name && round.verdict == ExerciseVerdict::Unknown;
    }
    return out;
}

} // namespace halab::lab
