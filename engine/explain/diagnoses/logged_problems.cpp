#include "explain/diagnoses/logged_problems.h"

#include "base/gotext.h"
#include "base/i18n.h"
#include "explain/diagnoses/attempts.h"
#include "explain/formatting.h"
#include "explain/send_error.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <tuple>

namespace halab::explain {

namespace {

using Occurrences = std::vector<const HistoryEvent*>; ///< The events that report one problem, sorted by time.

struct JoinError {
    std::string_view substring; ///< The text to look for in the error.
    const char* advice;
};

constexpr std::array joinErrors{
    JoinError{"invalid msgType",
        I18n::trNoop("Another kind of server answers at %1, such as the web port of an Alertmanager. Put the cluster "
                     "port into --cluster.peer: 9094 by default.")},
    JoinError{
        "lookup ", I18n::trNoop("The name in %1 does not resolve. Check its spelling in --cluster.peer, and DNS.")},
    JoinError{"connection refused",
        I18n::trNoop(
            "Nothing listens at %1. Check that this Alertmanager is running, and its --cluster.listen-address.")},
    JoinError{"tls:", I18n::trNoop("TLS with %1 fails. Compare the files of --cluster.tls-config on both sides.")},
    JoinError{"x509:", I18n::trNoop("TLS with %1 fails. Compare the files of --cluster.tls-config on both sides.")},
    JoinError{"EOF",
        I18n::trNoop("%1 closes the connection. Compare --cluster.label and --cluster.tls-config on both sides.")},
    JoinError{"connection reset",
        I18n::trNoop("%1 closes the connection. Compare --cluster.label and --cluster.tls-config on both sides.")},
    JoinError{
        "", I18n::trNoop("Check the address %1, and that no firewall or NetworkPolicy blocks it for TCP or UDP.")},
};

/// Returns true if an Alertmanager's failures to join the cluster stopped within ten seconds, as when a peer starts
/// slightly later. The log must prove that they stopped: it must show a peer afterwards, or continue past the next
/// retry. Alertmanager retries every 15 seconds and logs each failure.
bool isTransientJoinFailure(const Occurrences& failures, const ClusterHistory& clusterHistory)
{
    constexpr Duration transientDurationMax = std::chrono::seconds{10}, nextAttempt = std::chrono::seconds{20};
    const HistoryEvent& last = *failures.back();
    if (last.at - failures.front()->at >= transientDurationMax)
        return false;
    const auto showsPeer = [&](const HistoryEvent& event) {
        return event.member == last.member &&
            (event.kind == HistoryEventKind::PeerJoined ||
                (event.kind == HistoryEventKind::MembersCounted && event.number > 1));
    };
    return clusterHistory.members.at(last.member).until > last.at + nextAttempt ||
        std::any_of(clusterHistory.events.begin() + (&last - clusterHistory.events.data()), clusterHistory.events.end(),
            showsPeer);
}

std::string formatAlertTotal(const Occurrences& occurrences)
{
    std::size_t sum = 0;
    for (const HistoryEvent* occurrence : occurrences)
        sum += static_cast<std::size_t>(std::max(occurrence->number, 0));
    return formatCount(sum, "alert");
}

LoggedProblem makeNotifyFailureProblem(const Occurrences& occurrences)
{
    const HistoryEvent& last = *occurrences.back();
    const auto& [group, receiver, integration] = last.target;
    const bool hasGivenUp = std::ranges::any_of(
        occurrences, [](const HistoryEvent* occurrence) { return occurrence->kind == HistoryEventKind::GaveUp; });
    return {.cause = "not-notified",
        .summary =
            formatText(hasGivenUp ? I18n::tr("%1 gave up notifying %2: %3") : I18n::tr("%1 failed to notify %2: %3"),
                {last.member, receiver.empty() ? I18n::tr("the receiver") : receiver + " (" + integration + ")",
                    errorOf(last)}),
        .details = I18n::tr("The log does not say about which group of alerts, nor whether a later attempt "
                            "succeeded."),
        .advice = I18n::tr("Correct what the error names. From version 0.33 on, the log names the group of each "
                           "failure.")};
}

LoggedProblem makeDroppedAlertsProblem(const Occurrences& occurrences)
{
    const HistoryEvent& last = *occurrences.back();
    const bool isAtStop = last.source.message.find("shutdown") != std::string::npos;
    const auto* details = last.peer.empty()
        ? I18n::trNoop("All Alertmanagers share this queue. One that hangs holds it up, so the healthy ones miss these "
                       "alerts, too.")
        : I18n::trNoop("This queue is only for %1. The other Alertmanagers have their own.");
    return {.cause = "alerts-dropped",
        .summary = formatText(isAtStop ? I18n::tr("The Prometheus %1 dropped %2 that were still waiting in its queue.")
                                       : I18n::tr("The Prometheus %1 dropped %2, because its queue was full."),
            {last.member, formatAlertTotal(occurrences)}),
        .details = isAtStop ? std::string() : formatText(I18n::tr(details), {last.peer}),
        .advice = isAtStop ? I18n::tr("Remove --no-alertmanager.drain-notification-queue-on-shutdown.")
                           : I18n::tr("Repair a slow Alertmanager, or shorten its timeout below `alerting`. If all are "
                                      "fast, raise --alertmanager.notification-queue-capacity.")};
}

LoggedProblem makeProblem(const Occurrences& occurrences)
{
    const HistoryEvent& last = *occurrences.back();
    switch (last.kind) {
    case HistoryEventKind::JoinFailed:
        return {.cause = "join-failed",
            .summary = formatText(I18n::tr("%1 could not join the peer %2: %3"), {last.member, last.peer, last.text}),
            .details = I18n::tr("Alertmanagers that are not in one cluster each send every notification."),
            .advice = joinAdvice(last)};
    case HistoryEventKind::ClusterLabelRejected:
        return {.cause = "label-refused",
            .summary = formatText(I18n::tr("%1 refused gossip with the cluster label %2, which is not its own."),
                {last.member, goQuote(last.text)}),
            .details = I18n::tr("If it came from an Alertmanager of another cluster, that is what the label is for."),
            .advice = joinAdvice(last)};
    case HistoryEventKind::SaveFailed:
        return {.cause = "save-failed",
            .summary = formatText(
                I18n::tr("%1 could not save its silences or its notification log: %2"), {last.member, last.text}),
            .details = I18n::tr(
                "A restart loses what no peer still has. Silenced alerts then notify, and notifications are repeated."),
            .advice = saveAdvice()};
    case HistoryEventKind::AlertsNotSent:
        return {.cause = "alerts-not-sent",
            .summary = formatText(I18n::tr("The Prometheus %1 could not send %2 to %3: %4"),
                {last.member, formatAlertTotal(occurrences), last.peer, last.text}),
            .details = I18n::tr("Prometheus does not repeat a request. It sends firing alerts again at their next "
                                "resend, after a minute by default."),
            .advice = I18n::tr("Check that this Alertmanager is running, and that Prometheus can reach it.")};
    case HistoryEventKind::AlertsDropped:
        return makeDroppedAlertsProblem(occurrences);
    default:
        return makeNotifyFailureProblem(occurrences);
    }
}

bool isProblemEvent(const HistoryEvent& event)
{
    const bool isFailure = event.kind == HistoryEventKind::GaveUp || event.kind == HistoryEventKind::AttemptFailed;
    return event.kind == HistoryEventKind::JoinFailed || event.kind == HistoryEventKind::ClusterLabelRejected ||
        event.kind == HistoryEventKind::SaveFailed ||
        (isFailure && event.target.group.empty() && event.candidateGroups.empty() && !isCancellation(event.text));
}

} // namespace

std::string saveAdvice()
{
    return I18n::tr("Make --storage.path writable for Alertmanager, and keep free space there.");
}

std::string joinAdvice(const HistoryEvent& failure)
{
    if (failure.kind == HistoryEventKind::ClusterLabelRejected)
        return I18n::tr("Give all Alertmanagers of one cluster the same --cluster.label.");
    const auto* known = std::ranges::find_if(
        joinErrors, [&](const auto& error) { return failure.text.find(error.substring) != std::string::npos; });
    return formatText(I18n::tr(known->advice), {failure.peer});
}

std::vector<LoggedProblem> findLoggedProblems(const ClusterHistory& clusterHistory)
{
    std::map<std::tuple<HistoryEventKind, std::string, std::string, NotificationTarget>, Occurrences> occurrencesByKey;
    const auto add = [&occurrencesByKey](const HistoryEvent& event) {
        const bool isKeyedByText =
            event.kind == HistoryEventKind::ClusterLabelRejected || event.kind == HistoryEventKind::AlertsDropped;
        const auto subject = event.peer + (isKeyedByText ? event.text + event.source.message : std::string());
        occurrencesByKey[{event.kind == HistoryEventKind::AttemptFailed ? HistoryEventKind::GaveUp : event.kind,
                             event.member, subject, event.target}]
            .push_back(&event);
    };
    for (const auto& event : clusterHistory.events)
        if (isProblemEvent(event))
            add(event);
    for (const auto& [name, events] : clusterHistory.prometheusEvents)
        for (const auto& event : events)
            if (event.number > 0)
                add(event);
    std::vector<LoggedProblem> out;
    for (auto& [key, occurrences] : occurrencesByKey) {
        std::ranges::stable_sort(occurrences, {}, &HistoryEvent::at);
        if (occurrences.back()->kind == HistoryEventKind::JoinFailed &&
            isTransientJoinFailure(occurrences, clusterHistory))
            continue;
        auto& problem = out.emplace_back(makeProblem(occurrences));
        problem.member = occurrences.back()->member;
        problem.lineCount = occurrences.size();
        problem.from = occurrences.front()->at;
        problem.until = occurrences.back()->at;
        problem.source = occurrences.back()->source;
    }
    std::ranges::stable_sort(out, {}, &LoggedProblem::from);
    return out;
}

} // namespace halab::explain
