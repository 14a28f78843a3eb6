#include "explain/diagnoses/ambiguous_failures.h"

#include "base/i18n.h"
#include "base/text.h"
#include "explain/diagnoses/attempts.h"
#include "explain/formatting.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <set>
#include <string>

namespace halab::explain {

namespace {

/// Lists up to three other alert groups that the failed sends in `history.ambiguousFailures` may belong to, e.g.
/// `{job="a"}, {job="b"}`.
std::string formatOtherCandidateGroups(const GroupHistory& history)
{
    static constexpr std::size_t shownMax = 3;
    std::set<std::string> others;
    for (const auto* event : history.ambiguousFailures)
        others.insert(event->candidateGroups.begin(), event->candidateGroups.end());
    others.erase(history.target.group);
    std::string out;
    std::size_t shown = 0;
    for (const auto& group : others)
        if (++shown <= shownMax)
            out += (out.empty() ? "" : ", ") + tracking::parseGroupKey(group).labels;
    return others.size() > shownMax ? out + ", …" : out;
}

} // namespace

/// Counts the failed send attempts in `history.ambiguousFailures` that may still have reached the receiver. Sums the
/// GaveUp events and the AttemptFailed events separately, and returns the larger sum. Both are needed: a GaveUp event
/// holds the total number of attempts, but the log may end before it.
int countAmbiguousAttempts(const GroupHistory& history)
{
    const auto sum = [&](HistoryEventKind kind) {
        int out = 0;
        for (const auto* event : history.ambiguousFailures)
            out += event->kind == kind && mayHaveArrived(*event) ? std::max(event->number, 1) : 0;
        return out;
    };
    return std::max(sum(HistoryEventKind::GaveUp), sum(HistoryEventKind::AttemptFailed));
}

Diagnosis diagnoseAmbiguousFailures(const GroupHistory& history)
{
    std::set<std::string> members, receivers;
    for (const auto* event : history.ambiguousFailures) {
        members.insert(event->member);
        receivers.insert(event->target.receiver);
    }
    return {.applies = Certainty::Yes,
        .summary = formatText(I18n::tr("%1 failed to notify %2, but the log does not say for which group."),
            {joined(members, ", "), joined(receivers, ", ")}),
        .details = formatText(I18n::tr("It may have been this group or %1. The error was: %2"),
            {formatOtherCandidateGroups(history), errorOf(*history.ambiguousFailures.back())}),
        .advice = I18n::tr("Update Alertmanager: from version 0.33 on, the log names the group of each failure.")};
}

} // namespace halab::explain
