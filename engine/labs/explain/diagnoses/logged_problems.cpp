#include "explain/diagnoses/logged_problems.h"

#include "base/gotext.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/diagnoses/attempts.h"
#include "explain/diagnoses/diagnoses.h"
#include "explain/formatting.h"
#include "explain/send_error.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <map>
#include <span>
#include <tuple>

namespace halab::explain {

namespace {

using Occurrences = std::vector<const HistoryEvent*>; ///< The events that report one problem, sorted by time.

/// Failures to join that end sooner are not reported: a peer only started a moment later.
constexpr Duration briefJoinFailureMax = std::chrono::seconds{10};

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

/// What the log shows after an Alertmanager's last failure to join a peer.
struct JoinOutcome {
    bool hasEnded = false;
    const HistoryEvent* peerSeen = nullptr; ///< The first later sign of another member.
};

/// Alertmanager retries every 15 seconds and logs each failure. So the failures have ended if the same process later
/// sees a peer, or runs past its next attempt.
JoinOutcome findJoinOutcome(const HistoryEvent& last, const ClusterHistory& clusterHistory)
{
    const Time afterNextAttempt = last.at + std::chrono::seconds{20};
    for (const HistoryEvent& event : std::span(&last, clusterHistory.events.data() + clusterHistory.events.size())) {
        if (event.member != last.member)
            continue;
        if (event.kind == HistoryEventKind::Started || event.kind == HistoryEventKind::Stopping)
            return {.hasEnded = event.at > afterNextAttempt};
        if (event.kind == HistoryEventKind::PeerJoined ||
            (event.kind == HistoryEventKind::MembersCounted && event.number > 1))
            return {.hasEnded = true, .peerSeen = &event};
    }
    return {.hasEnded = clusterHistory.members.at(last.member).until > afterNextAttempt};
}

LoggedProblem makeEndedJoinProblem(const Occurrences& failures, const ClusterHistory& clusterHistory)
{
    const HistoryEvent& last = *failures.back();
    const HistoryEvent* peerSeen = findJoinOutcome(last, clusterHistory).peerSeen;
    const Time end = (peerSeen != nullptr ? *peerSeen : last).at;
    return {.cause = "join-failed",
        .summary = formatText(peerSeen != nullptr
                ? I18n::tr("%1 could not join its peers for %2, and the cluster formed at %3 (UTC).")
                : I18n::tr("%1 could not join its peers for %2. The failures ended at %3 (UTC)."),
            {last.member, formatHumanDuration(end - failures.front()->at), formatTimeOfDay(end).substr(0, 8)}),
        .details = formatText(
            I18n::tr("Until then, it may have sent notifications that a peer also sent. The last error was: %1"),
            {last.text}),
        .advice = I18n::tr("Nothing, if this happens only while the peers start. In Kubernetes, their names resolve "
                           "sooner if the headless Service has publishNotReadyAddresses: true.")};
}

std::string formatAlertTotal(const Occurrences& occurrences)
{
    std::size_t sum = 0;
    for (const HistoryEvent* occurrence : occurrences)
        sum += static_cast<std::size_t>(std::max(occurrence->number, 0));
    return sum == 0 ? I18n::tr("its alerts") : formatCount(sum, "alert"); // old releases log count=0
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
    const bool isAtStop = last.source.message.contains("shutdown");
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
    case HistoryEventKind::UdpBlocked:
        return {.cause = "udp-blocked",
            .summary =
                formatText(I18n::tr("%1 reached the peer %2 over TCP, but not over UDP."), {last.member, last.peer}),
            .details = I18n::tr("The cluster looks healthy, but the notification log travels by UDP. So notifications "
                                "can arrive twice."),
            .advice = diagnoses::networkAdvice()};
    case HistoryEventKind::PeerSuspected:
        return {.cause = "peer-suspected",
            .summary = formatText(I18n::tr("%1 got no answer from the peer %2."), {last.member, last.peer}),
            .details =
                I18n::tr("That is harmless if the peer was being restarted. Otherwise both send every notification."),
            .advice = diagnoses::networkAdvice()};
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

LoggedProblem withOccurrences(LoggedProblem problem, const Occurrences& occurrences)
{
    problem.member = occurrences.back()->member;
    problem.lineCount = occurrences.size();
    problem.from = occurrences.front()->at;
    problem.until = occurrences.back()->at;
    problem.source = occurrences.back()->source;
    return problem;
}

/// Keeps one of the two lines in which Alertmanager logs its first failure to join.
void removeRepeatedLines(Occurrences& failures)
{
    const auto isRepeat = [](const HistoryEvent* a, const HistoryEvent* b) {
        return b->source.line == a->source.line + 1 && b->at - a->at < std::chrono::seconds{1};
    };
    failures.erase(std::ranges::unique(failures, isRepeat).begin(), failures.end());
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
    const auto* known =
        std::ranges::find_if(joinErrors, [&](const auto& error) { return failure.text.contains(error.substring); });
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
    // Beside notifications, trouble with gossip is evidence in their stories instead.
    const bool hasStories = std::ranges::any_of(
        clusterHistory.events, [](const HistoryEvent& event) { return !event.target.group.empty(); });
    for (const auto& event : clusterHistory.events)
        if (isProblemEvent(event) ||
            (!hasStories &&
                (event.kind == HistoryEventKind::UdpBlocked || event.kind == HistoryEventKind::PeerSuspected)))
            add(event);
    for (const auto& [name, events] : clusterHistory.prometheusEvents)
        for (const auto& event : events)
            if (event.number > 0 || event.kind == HistoryEventKind::AlertsNotSent)
                add(event);
    std::vector<LoggedProblem> out;
    std::map<std::string, Occurrences> endedJoinFailures; // by member
    for (auto& [key, occurrences] : occurrencesByKey) {
        std::ranges::stable_sort(occurrences, {}, &HistoryEvent::at);
        const HistoryEvent& last = *occurrences.back();
        if (last.kind == HistoryEventKind::JoinFailed)
            removeRepeatedLines(occurrences);
        if (last.kind != HistoryEventKind::JoinFailed || !findJoinOutcome(last, clusterHistory).hasEnded)
            out.push_back(withOccurrences(makeProblem(occurrences), occurrences));
        else if (last.at - occurrences.front()->at >= briefJoinFailureMax)
            std::ranges::copy(occurrences, std::back_inserter(endedJoinFailures[last.member]));
    }
    for (auto& [member, failures] : endedJoinFailures) {
        std::ranges::stable_sort(failures, {}, &HistoryEvent::at);
        out.push_back(withOccurrences(makeEndedJoinProblem(failures, clusterHistory), failures));
    }
    std::ranges::stable_sort(out, {}, &LoggedProblem::from);
    return out;
}

} // namespace halab::explain
