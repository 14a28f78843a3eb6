#include "explain/diagnoses/attempts.h"

#include "base/i18n.h"
#include "base/text.h"
#include "explain/diagnoses/interrupted.h"
#include "explain/formatting.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace halab::explain {

namespace {

using Phrases = std::vector<std::string_view>;

bool containsAnyPhrase(std::string_view text, const Phrases& phrases)
{
    return std::ranges::any_of(phrases, [&](std::string_view phrase) { return text.contains(phrase); });
}

/// Whether a failed attempt to send a notification reached the receiver, judging by the attempt's error message.
enum class AttemptReach { NotDelivered, MaybeDelivered, ErrorResponse };

AttemptReach classifyFailure(const HistoryEvent& failure)
{
    static const Phrases notSentErrors{"connection refused", "no such host", "no route to host",
        "network is unreachable", "dial tcp", "dial udp", "x509:", "tls:", "proxyconnect", "unsupported protocol",
        "template:"};
    static const Phrases responseErrors{"status code", "status:", "unexpected status", "response code", "Bad Request"};
    if (failure.source.traceEventId != 0) // a trace records actual deliveries as separate notifications
        return AttemptReach::NotDelivered;
    if (containsAnyPhrase(failure.text, responseErrors))
        return AttemptReach::ErrorResponse;
    return containsAnyPhrase(failure.text, notSentErrors) ? AttemptReach::NotDelivered : AttemptReach::MaybeDelivered;
}

/// Removes Alertmanager's "… after N attempts: " prefix from an error.
std::string stripRetryPrefix(const std::string& text)
{
    static constexpr std::string_view marker = " attempts: ";
    const auto at = text.find(marker);
    return at == std::string::npos ? text : text.substr(at + marker.size());
}

/// Collects the failed attempts to send one notification. The list may have gaps, because Alertmanager does not log an
/// attempt that fails with the same error as the previous attempt.
class FailedAttempts {
public:
    void add(const HistoryEvent& failure)
    {
        m_failures.emplace_back(
            std::max(failure.number, m_failures.empty() ? 1 : m_failures.back().first + 1), &failure);
    }
    /// Records `finalFailure`, the event in which an Alertmanager gave up on a notification after `attempts` attempts.
    /// The event is stored if no failed attempt is known yet. It is also stored if it reports a later attempt with a
    /// different error, which happens if an attempt is in flight at the deadline. Otherwise it is ignored.
    void recordFinalFailure(const HistoryEvent& finalFailure, int attempts)
    {
        if (m_failures.empty())
            m_failures.emplace_back(1, &finalFailure);
        else if (attempts > this->attempts() && stripRetryPrefix(finalFailure.text) != stripRetryPrefix(last().text))
            m_failures.emplace_back(attempts, &finalFailure);
    }
    bool isEmpty() const { return m_failures.empty(); }
    const HistoryEvent& last() const { return *m_failures.back().second; }
    int attempts() const { return isEmpty() ? 0 : m_failures.back().first; }

    /// Counts how many of the `failedCount` failed send attempts got no response, and how many got an error response.
    /// Stores both counts and the last error in `outcome`.
    void countInto(int failedCount, SendOutcome& outcome) const
    {
        if (isEmpty())
            outcome.unansweredAttempts = failedCount;
        for (std::size_t i = 0; i < m_failures.size(); ++i) {
            const int until = i + 1 < m_failures.size() ? m_failures[i + 1].first : failedCount + 1;
            const int number = std::max(until - m_failures[i].first, 0);
            const auto reach = classifyFailure(*m_failures[i].second);
            outcome.unansweredAttempts += reach == AttemptReach::MaybeDelivered ? number : 0;
            outcome.rejectedAttempts += reach == AttemptReach::ErrorResponse ? number : 0;
            outcome.error = stripRetryPrefix(m_failures[i].second->text);
        }
    }

private:
    std::vector<std::pair<int, const HistoryEvent*>> m_failures; ///< Pairs of attempt number and failure.
};

SendOutcome makeSendOutcome(
    const HistoryEvent& lastEvent, const FailedAttempts& failures, int attempts, bool isAccepted)
{
    SendOutcome out{.member = lastEvent.member, .at = lastEvent.at, .attempts = attempts, .isAccepted = isAccepted};
    failures.countInto(isAccepted ? attempts - 1 : attempts, out);
    return out;
}

template <class Member> int sumOverOutcomes(const std::vector<SendOutcome>& outcomes, Member member)
{
    int out = 0;
    for (const auto& outcome : outcomes)
        out += std::invoke(member, outcome);
    return out;
}

/// Formats the number of send attempts per Alertmanager, e.g. "6 attempts by alertmanager-1, 3 attempts by
/// alertmanager-2".
std::string formatAttemptCounts(const std::vector<SendOutcome>& outcomes)
{
    std::map<std::string, int> attempts;
    std::set<std::string> mayHaveMore;
    for (const auto& outcome : outcomes) {
        attempts[outcome.member] += outcome.attempts;
        if (outcome.mayHaveMoreAttempts)
            mayHaveMore.insert(outcome.member);
    }
    std::string out;
    for (const auto& [member, count] : attempts)
        out += (out.empty() ? "" : ", ") +
            formatText(mayHaveMore.contains(member) ? I18n::tr("at least %1 by %2", "2 attempts, a server")
                                                    : I18n::tr("%1 by %2", "2 attempts, a server"),
                {formatCount(static_cast<std::size_t>(count), "attempt"), member});
    return out;
}

/// Returns the last error message in `outcomes`, or an empty string. Prefers the errors of uninterrupted send attempts,
/// because they are more informative.
std::string lastError(const std::vector<SendOutcome>& outcomes)
{
    std::string out;
    for (const auto& outcome : outcomes)
        if (!outcome.error.empty() && (out.empty() || outcome.interruption.empty()))
            out = outcome.error;
    return out;
}

std::string receiverDisplayName(const GroupHistory& history)
{
    return history.target.receiver.empty() ? I18n::tr("the receiver") : history.target.receiver;
}

std::string receiverLogAdvice(const std::string& receiver)
{
    return formatText(
        I18n::tr("To see what arrived, look at the log of %1. It should accept a notification first and do "
                 "its work afterwards."),
        {receiver});
}

} // namespace

bool mayHaveArrived(const HistoryEvent& failure) { return classifyFailure(failure) != AttemptReach::NotDelivered; }

std::string errorOf(const HistoryEvent& failure) { return stripRetryPrefix(failure.text); }

std::vector<SendOutcome> findFailedSends(
    const ClusterHistory& clusterHistory, const ClusterTimeline& cluster, const GroupHistory& history)
{
    auto out = findInterruptedSends(clusterHistory, cluster, history);
    std::map<std::string, FailedAttempts> pending; // by member
    // After a send that got no response, the next flush sends again. If Alertmanager stops during that attempt, it may
    // exit without logging it. `openResends` holds the time of each such flush that has no logged outcome yet.
    std::set<std::string> unanswered;
    std::map<std::string, Time> openResends;
    for (const auto* event : history.events) {
        auto& failures = pending[event->member];
        if (event->kind == HistoryEventKind::Flushed && unanswered.erase(event->member) > 0)
            openResends[event->member] = event->at;
        else if (event->kind == HistoryEventKind::Flushed || endsFlush(*event))
            openResends.erase(event->member);
        if (event->kind == HistoryEventKind::AttemptFailed) {
            failures.add(*event);
        } else if (event->kind == HistoryEventKind::GaveUp) {
            if (const int attempts = std::max(event->number, failures.attempts()); attempts > 0) {
                failures.recordFinalFailure(*event, attempts);
                out.push_back(makeSendOutcome(*event, failures, attempts, false));
                out.back().interruption = describeInterruption(clusterHistory, *event);
                if (out.back().unansweredAttempts > 0 && out.back().interruption.empty())
                    unanswered.insert(event->member);
            }
            failures = {};
        } else if (event->kind == HistoryEventKind::Sent && !event->isAwaitingResponse()) {
            if (event->number > 1)
                out.push_back(makeSendOutcome(*event, failures, event->number, true));
            failures = {};
        }
    }
    for (const auto& [member, failures] : pending) // still retrying, or the log ends
        if (!failures.isEmpty()) {
            out.push_back(makeSendOutcome(failures.last(), failures, failures.attempts(), false));
            out.back().mayHaveMoreAttempts = failures.last().source.traceEventId == 0;
        }
    for (const auto& [member, at] : openResends)
        if (history.notifications.empty()) // otherwise the flush may have been deduplicated
            out.push_back({.member = member, .at = at, .attempts = 1, .unansweredAttempts = 1});
    std::ranges::stable_sort(out, {}, &SendOutcome::at);
    return out;
}

namespace {

NotificationExplanation explainRetries(const GroupHistory& history, const std::vector<SendOutcome>& outcomes)
{
    const auto receiver = receiverDisplayName(history);
    const auto error = lastError(outcomes);
    const int possibleDeliveries = sumOverOutcomes(outcomes, &SendOutcome::possibleDeliveries);
    NotificationExplanation out{.cause = "retries"};
    out.diagnosis.applies = Certainty::Yes;
    out.diagnosis.isExpected = possibleDeliveries == 0;
    const auto failure = std::ranges::find(history.events, HistoryEventKind::AttemptFailed, &HistoryEvent::kind);
    if (failure != history.events.end())
        out.diagnosis.events = {*failure};
    if (possibleDeliveries == 0) {
        out.diagnosis.summary = formatText(I18n::tr("Not every attempt to notify %1 succeeded: %2 (%3)."),
            {receiver, error, formatAttemptCounts(outcomes)});
        return out;
    }
    out.diagnosis.summary = formatText(I18n::tr("%1 may have received %2, because Alertmanager tried again: %3."),
        {receiver, formatCount(static_cast<std::size_t>(possibleDeliveries), "more notification"),
            formatAttemptCounts(outcomes)});
    const int rejected = sumOverOutcomes(outcomes, &SendOutcome::rejectedAttempts);
    out.diagnosis.details = error.empty()
        ? I18n::tr("The logs do not say why the other attempts failed. They may have arrived all the same.")
        : formatText(rejected == possibleDeliveries
                  ? I18n::tr("%1 answered with an error: %2. It may have handled the notification all the same.")
                  : I18n::tr("%1 did not confirm the other attempts: %2. They may have arrived all the same."),
              {receiver, error});
    out.diagnosis.advice = receiverLogAdvice(receiver);
    return out;
}

NotificationExplanation explainInterruptions(const GroupHistory& history, const std::vector<SendOutcome>& outcomes)
{
    const auto receiver = receiverDisplayName(history);
    const int possibleDeliveries = sumOverOutcomes(outcomes, &SendOutcome::possibleDeliveries);
    NotificationExplanation out{.cause = "interrupted"};
    out.diagnosis = {.applies = Certainty::Yes,
        .summary = formatText(I18n::tr("%1 may have received %2: %3."),
            {receiver, formatCount(static_cast<std::size_t>(possibleDeliveries), "more notification"),
                joined(outcomes, "; ", &SendOutcome::interruption)}),
        .details = I18n::tr("An Alertmanager only notes a notification in its log once the receiver has confirmed it. "
                            "Without this entry, the notification is sent again."),
        .advice = receiverLogAdvice(receiver)};
    for (const auto& outcome : outcomes)
        out.diagnosis.inferredEvents.push_back({.at = outcome.at,
            .member = outcome.member,
            .description = formatText(I18n::tr("may have notified %1"), {receiver}),
            .evidence = outcome.interruption});
    return out;
}

} // namespace

std::vector<NotificationExplanation> explainFailedSends(
    const GroupHistory& history, const std::vector<SendOutcome>& outcomes)
{
    std::vector<SendOutcome> interrupted, failed;
    std::ranges::partition_copy(outcomes, std::back_inserter(interrupted), std::back_inserter(failed),
        [](const SendOutcome& outcome) { return !outcome.interruption.empty() && outcome.possibleDeliveries() > 0; });
    std::vector<NotificationExplanation> out;
    if (!interrupted.empty())
        out.push_back(explainInterruptions(history, interrupted));
    if (!failed.empty())
        out.push_back(explainRetries(history, failed));
    return out;
}

Diagnosis diagnoseUndelivered(const GroupHistory& history, const std::vector<SendOutcome>& outcomes)
{
    const auto receiver = receiverDisplayName(history);
    const int unanswered = sumOverOutcomes(outcomes, &SendOutcome::unansweredAttempts);
    const int rejected = sumOverOutcomes(outcomes, &SendOutcome::rejectedAttempts);
    Diagnosis out{.applies = Certainty::Yes, .details = lastError(outcomes)};
    if (unanswered == 0) {
        out.summary =
            formatText(rejected > 0 ? I18n::tr("%1 did not accept the notification, but answered with an error: %2.")
                                    : I18n::tr("No notification came because %1 could not be reached: %2."),
                {receiver, formatAttemptCounts(outcomes)});
        return out;
    }
    out.summary = formatText(I18n::tr("%1 did not confirm any notification, but these attempts may have arrived: %2."),
        {receiver, formatAttemptCounts(outcomes)});
    out.details =
        formatText(I18n::tr("The attempts ended with: %1. This does not say whether they arrived."), {out.details});
    out.advice = receiverLogAdvice(receiver);
    return out;
}

} // namespace halab::explain
