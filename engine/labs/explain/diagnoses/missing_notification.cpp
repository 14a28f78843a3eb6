#include "explain/diagnoses/missing_notification.h"

#include "alertmanager/defaults.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/diagnoses/ambiguous_failures.h"
#include "explain/diagnoses/diagnoses.h"
#include "explain/formatting.h"
#include "explain/send_error.h"
#include "model/matcher.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <ranges>
#include <string_view>

namespace halab::explain {

namespace {

using diagnoses::ruledOut;

/// The input for diagnosing a missing notification.
struct UnnotifiedGroup {
    const ClusterHistory& clusterHistory;
    const ClusterTimeline& cluster;
    const GroupHistory& history;
    const std::vector<SendOutcome>& outcomes;
};

Diagnosis confirmedCause(std::string summary, std::string details = {})
{
    return {.applies = Certainty::Yes, .summary = std::move(summary), .details = std::move(details)};
}

/// Returns a confirmed diagnosis of a missing notification, marked as normal or intended behavior rather than a fault.
Diagnosis expectedCause(std::string summary, std::string details = {})
{
    auto out = confirmedCause(std::move(summary), std::move(details));
    out.isExpected = true;
    return out;
}

const HistoryEvent* lastUncancelledEvent(const GroupHistory& history, HistoryEventKind kind)
{
    const auto found = std::ranges::find_if(std::views::reverse(history.events),
        [&](const HistoryEvent* event) { return event->kind == kind && !isCancellation(event->text); });
    return found == history.events.rend() ? nullptr : *found;
}

/// Returns true if an attempt got no response, and so may have been delivered.
bool hasUnansweredAttempt(const UnnotifiedGroup& group)
{
    return std::ranges::any_of(
        group.outcomes, [](const SendOutcome& outcome) { return outcome.unansweredAttempts > 0; });
}

Diagnosis checkNoResponse(const UnnotifiedGroup& group)
{
    return hasUnansweredAttempt(group) ? diagnoseUndelivered(group.history, group.outcomes) : ruledOut();
}

Diagnosis checkRejected(const UnnotifiedGroup& group)
{
    return group.outcomes.empty() ? ruledOut() : diagnoseUndelivered(group.history, group.outcomes);
}

Diagnosis checkMuted(const UnnotifiedGroup& group)
{
    const auto* event = lastUncancelledEvent(group.history, HistoryEventKind::Skipped);
    return event == nullptr || event->text.empty()
        ? ruledOut()
        : expectedCause(formatText(I18n::tr("No notification came because of %1."), {event->text}));
}

/// Returns the labels that the group's alerts are known to have.
model::Labels knownLabels(const GroupHistory& history)
{
    model::LabelsBuilder labels;
    for (const auto& [name, value] : tracking::parseGroupKey(history.target.group).values)
        labels.set(name, value);
    for (const auto* event : history.events)
        if (event->alerts.size() == 1)
            labels.set(model::alertNameLabel, event->alerts.front().name);
    return labels.labels();
}

/// Checks whether an alert group sent no notification because a silence matched it at its last flush. A silence is
/// ignored if one of its matchers tests a label that the logs do not show.
Diagnosis checkSilenced(const UnnotifiedGroup& group)
{
    const auto labels = knownLabels(group.history);
    const auto* flush = lastUncancelledEvent(group.history, HistoryEventKind::Flushed);
    for (const auto& silence : group.clusterHistory.silences) {
        const bool wasActive = flush != nullptr && silence.startsAt <= flush->at && silence.endsAt > flush->at;
        const bool matches = std::ranges::all_of(silence.matchers,
            [&](const model::Matcher& matcher) { return labels.has(matcher.name()) && matcher.matches(labels); });
        if (wasActive && matches)
            return expectedCause(formatText(I18n::tr("No notification came because of a silence by %1: %2"),
                                     {silence.createdBy, silence.comment}),
                formatText(I18n::tr("The silence ends at %1 on %2, unless somebody expires it earlier."),
                    {formatTimeOfDay(silence.endsAt).substr(0, 8), formatLongDate(silence.endsAt)}));
    }
    return ruledOut();
}

Diagnosis checkAmbiguousFailure(const UnnotifiedGroup& group)
{
    return group.history.ambiguousFailures.empty() ? ruledOut() : diagnoseAmbiguousFailures(group.history);
}

Diagnosis checkResolvedBeforeFlush(const UnnotifiedGroup& group)
{
    bool isResolved = false;
    for (const auto* event : group.history.events) {
        if (event->kind != HistoryEventKind::Flushed || event->alerts.empty())
            continue;
        if (std::ranges::any_of(event->alerts, &AlertRef::isFiring))
            return ruledOut();
        isResolved = true;
    }
    return isResolved
        ? expectedCause(I18n::tr("No notification came because the alerts were resolved before the group was flushed."))
        : ruledOut();
}

/// Checks whether the alert group is older than the logs or the selected time range, so that its notification may have
/// been sent earlier. One sign is that the log shows the group's first flush but not the arrival of its alerts.
Diagnosis checkOlderThanLogs(const UnnotifiedGroup& group)
{
    const auto found = std::ranges::find(group.history.events, HistoryEventKind::Flushed, &HistoryEvent::kind);
    if (found == group.history.events.end() || (*found)->alerts.empty())
        return ruledOut();
    const auto& flush = **found;
    if (group.clusterHistory.olderGroups.contains(group.history.target.group))
        return expectedCause(I18n::tr("The group is older than this time range, so the notification may have been sent "
                                      "before."));
    const auto isReceipt = [&](const HistoryEvent& event) {
        return event.kind == HistoryEventKind::AlertReceived && event.member == flush.member &&
            std::ranges::any_of(event.alerts, [&](const AlertRef& alert) {
                return std::ranges::contains(flush.alerts, alert.name, &AlertRef::name);
            });
    };
    // Search backwards: alerts are resent regularly, so a match is usually close.
    const auto& events = group.clusterHistory.events;
    const auto end = events.begin() + (&flush - events.data());
    return std::any_of(std::make_reverse_iterator(end), events.rend(), isReceipt)
        ? ruledOut()
        : expectedCause(
              I18n::tr("The alerts are older than these logs, so the notification may have been sent before."));
}

/// Returns true if the flushing Alertmanager's log continues past the peer wait that follows `flush`. Assumes the
/// default --cluster.peer-timeout. If the Alertmanager's cluster position is unknown, assumes position 1.
bool logCoversPeerWait(const UnnotifiedGroup& group, const HistoryEvent& flush)
{
    static constexpr Duration peerTimeout = alertmanager::defaultPeerTimeout;
    const auto position = group.cluster.position(flush.member, flush.at).value_or(1);
    return group.clusterHistory.members.at(flush.member).until >
        flush.at + peerTimeout * position + std::chrono::seconds{1};
}

/// Checks whether the logs end too early to show a notification. That is the case if, for every flush of the group, the
/// Alertmanager's log ends before the peer wait is over.
Diagnosis checkLogsEndEarly(const UnnotifiedGroup& group)
{
    const auto* flush = lastUncancelledEvent(group.history, HistoryEventKind::Flushed);
    const bool isCovered = std::ranges::any_of(group.history.events, [&](const HistoryEvent* event) {
        return event->kind == HistoryEventKind::Flushed && logCoversPeerWait(group, *event);
    });
    if (flush == nullptr || isCovered)
        return ruledOut();
    const auto until = group.clusterHistory.members.at(flush->member).until;
    return confirmedCause(formatText(I18n::tr("The log of %1 ends %2 after the flush, before a notification was sent."),
        {flush->member, formatHumanDuration(until - flush->at)}));
}

struct MissingNotificationCause {
    std::string_view name;
    Diagnosis (*diagnose)(const UnnotifiedGroup& group);
};

constexpr std::array missingNotificationCauses{
    MissingNotificationCause{"no-answer", checkNoResponse},
    MissingNotificationCause{"refused", checkRejected},
    MissingNotificationCause{"muted", checkMuted},
    MissingNotificationCause{"silenced", checkSilenced},
    MissingNotificationCause{"resolved", checkResolvedBeforeFlush},
    MissingNotificationCause{ambiguousGroupCause, checkAmbiguousFailure},
    MissingNotificationCause{"earlier", checkOlderThanLogs},
    MissingNotificationCause{"ended", checkLogsEndEarly},
};

} // namespace

NotificationExplanation explainMissingNotification(const ClusterHistory& clusterHistory, const ClusterTimeline& cluster,
    const GroupHistory& history, const std::vector<SendOutcome>& outcomes)
{
    NotificationExplanation out;
    for (const auto& cause : missingNotificationCauses) {
        auto diagnosis = cause.diagnose({clusterHistory, cluster, history, outcomes});
        if (diagnosis.applies != Certainty::Yes)
            continue;
        out.cause = cause.name;
        out.diagnosis = std::move(diagnosis);
        return out;
    }
    out.cause = "unknown";
    out.diagnosis.summary = I18n::tr("The logs do not say why nobody was notified.");
    out.diagnosis.details =
        I18n::tr("An inhibition rule, a silence, or a receiver without integrations would look like this. Up to "
                 "version 0.27, logs do not mention silences, so add the file `silences`, too.");
    if (const auto withoutDebugLog = formatMembersWithoutDebugLog(clusterHistory); !withoutDebugLog.empty())
        out.unknowns.push_back(
            formatText(I18n::tr("what %1 sent: its log needs --log.level=debug"), {withoutDebugLog}));
    return out;
}

} // namespace halab::explain
