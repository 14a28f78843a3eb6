#include "explain/attempts.h"

#include "base/text.h"
#include "base/words.h"
#include "explain/interrupted.h"
#include "explain/words.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace halab::explain {

namespace attempts_detail {

using Phrases = std::vector<std::string_view>;

bool hasOne(std::string_view text, const Phrases& phrases)
{
    return std::ranges::any_of(
        phrases, [&](std::string_view phrase) { return text.find(phrase) != std::string_view::npos; });
}

/// How far a failed attempt got, judging by its error.
enum class Reach { Never, Perhaps, Answered };

Reach reachOf(const Fact& failure)
{
    static const Phrases neverLeft{"connection refused", "no such host", "no route to host", "network is unreachable",
        "dial tcp", "dial udp", "x509:", "tls:", "proxyconnect", "unsupported protocol", "template:"};
    static const Phrases answered{"status code", "status:", "unexpected status", "response code", "Bad Request"};
    if (failure.source.event != 0) // a trace records actual deliveries as separate notifications
        return Reach::Never;
    if (hasOne(failure.text, answered))
        return Reach::Answered;
    return hasOne(failure.text, neverLeft) ? Reach::Never : Reach::Perhaps;
}

/// Removes Alertmanager's "… after N attempts: " prefix from an error.
std::string errorIn(const std::string& text)
{
    static constexpr std::string_view before = " attempts: ";
    const auto at = text.find(before);
    return at == std::string::npos ? text : text.substr(at + before.size());
}

/// Collects the failed attempts of one notification. Logs omit an attempt whose error equals the previous one.
class Failures {
public:
    void add(const Fact& failure)
    {
        m_failures.emplace_back(
            std::max(failure.number, m_failures.empty() ? 1 : m_failures.back().first + 1), &failure);
    }
    /// Records the event with which the sender gave up. An attempt that was in flight at the deadline has its own
    /// error.
    void end(const Fact& end, int attempts)
    {
        if (m_failures.empty())
            m_failures.emplace_back(1, &end);
        else if (attempts > this->attempts() && errorIn(end.text) != errorIn(last().text))
            m_failures.emplace_back(attempts, &end);
    }
    bool isEmpty() const { return m_failures.empty(); }
    const Fact& last() const { return *m_failures.back().second; }
    int attempts() const { return isEmpty() ? 0 : m_failures.back().first; }

    /// Classifies `failedCount` attempts as unanswered or rejected, and stores the counts and the last error in
    /// `outcome`.
    void count(int failed, Sending& sending) const
    {
        if (isEmpty())
            sending.unanswered = failed;
        for (std::size_t i = 0; i < m_failures.size(); ++i) {
            const int until = i + 1 < m_failures.size() ? m_failures[i + 1].first : failed + 1;
            const int number = std::max(until - m_failures[i].first, 0);
            const auto reach = reachOf(*m_failures[i].second);
            sending.unanswered += reach == Reach::Perhaps ? number : 0;
            sending.refused += reach == Reach::Answered ? number : 0;
            sending.error = errorIn(m_failures[i].second->text);
        }
    }

private:
    std::vector<std::pair<int, const Fact*>> m_failures; ///< Pairs of attempt number and failure.
};

Sending ended(const Fact& end, const Failures& failures, int attempts, bool isAccepted)
{
    Sending out{.member = end.member, .at = end.at, .attempts = attempts, .isAccepted = isAccepted};
    failures.count(isAccepted ? attempts - 1 : attempts, out);
    return out;
}

int sum(const std::vector<Sending>& sendings, int (*of)(const Sending& sending))
{
    int out = 0;
    for (const auto& sending : sendings)
        out += of(sending);
    return out;
}

/// Returns e.g. "6 attempts by alertmanager-1, 3 attempts by alertmanager-2".
std::string whoTried(const std::vector<Sending>& sendings)
{
    std::map<std::string, int> attempts;
    std::set<std::string> mayHaveMore;
    for (const auto& sending : sendings) {
        attempts[sending.member] += sending.attempts;
        if (sending.mayHaveMore)
            mayHaveMore.insert(sending.member);
    }
    std::string out;
    for (const auto& [member, count] : attempts)
        out += (out.empty() ? "" : ", ") +
            filled(mayHaveMore.contains(member) ? Words::tr("at least %1 by %2", "2 attempts, a server")
                                                : Words::tr("%1 by %2", "2 attempts, a server"),
                {countWords(static_cast<std::size_t>(count), "attempt"), member});
    return out;
}

/// Returns the last error, preferring sends that were not interrupted because their errors are more informative.
std::string lastError(const std::vector<Sending>& sendings)
{
    std::string out;
    for (const auto& sending : sendings)
        if (!sending.error.empty() && (out.empty() || sending.interruption.empty()))
            out = sending.error;
    return out;
}

std::string receiverOf(const GroupHistory& history)
{
    return history.target.receiver.empty() ? Words::tr("the receiver") : history.target.receiver;
}

std::string adviceFor(const std::string& receiver)
{
    return filled(Words::tr("To see what arrived, look at the log of %1. It should accept a notification first and do "
                            "its work afterwards."),
        {receiver});
}

} // namespace attempts_detail

bool mayHaveArrived(const Fact& failure) { return attempts_detail::reachOf(failure) != attempts_detail::Reach::Never; }

std::string errorOf(const Fact& failure) { return attempts_detail::errorIn(failure.text); }

std::vector<Sending> sendingsOf(const Record& record, const Cluster& cluster, const GroupHistory& history)
{
    using namespace attempts_detail;
    auto out = sendingsCutShort(record, cluster, history);
    std::map<std::string, Failures> open; // by member
    for (const auto* fact : history.facts) {
        auto& failures = open[fact->member];
        if (fact->what == What::AttemptFailed) {
            failures.add(*fact);
        } else if (fact->what == What::GaveUp) {
            if (const int attempts = std::max(fact->number, failures.attempts()); attempts > 0) {
                failures.end(*fact, attempts);
                out.push_back(ended(*fact, failures, attempts, false));
                out.back().interruption = interruptionOf(record, *fact);
            }
            failures = {};
        } else if (fact->what == What::Sent && !fact->isOpen()) {
            if (fact->number > 1)
                out.push_back(ended(*fact, failures, fact->number, true));
            failures = {};
        }
    }
    for (const auto& [member, failures] : open) // still retrying, or the log ends
        if (!failures.isEmpty()) {
            out.push_back(ended(failures.last(), failures, failures.attempts(), false));
            out.back().mayHaveMore = failures.last().source.event == 0;
        }
    std::ranges::stable_sort(out, {}, &Sending::at);
    return out;
}

namespace attempts_detail {

Explanation explainRetries(const GroupHistory& history, const std::vector<Sending>& sendings)
{
    const auto receiver = receiverOf(history);
    const auto error = lastError(sendings);
    const int uncertain = sum(sendings, [](const Sending& sending) { return sending.uncertain(); });
    Explanation out{.cause = "retries"};
    out.ruling.is = Answer::Yes;
    out.ruling.isExpected = uncertain == 0;
    const auto failure = std::ranges::find(history.facts, What::AttemptFailed, &Fact::what);
    if (failure != history.facts.end())
        out.ruling.facts = {*failure};
    if (uncertain == 0) {
        out.ruling.answer = filled(
            Words::tr("Not every attempt to notify %1 succeeded: %2 (%3)."), {receiver, error, whoTried(sendings)});
        return out;
    }
    out.ruling.answer = filled(Words::tr("%1 may have received %2, because Alertmanager tried again: %3."),
        {receiver, countWords(static_cast<std::size_t>(uncertain), "more notification"), whoTried(sendings)});
    const int refused = sum(sendings, [](const Sending& sending) { return sending.refused; });
    out.ruling.because = error.empty()
        ? Words::tr("The logs do not say why the other attempts failed. They may have arrived all the same.")
        : filled(refused == uncertain
                  ? Words::tr("%1 answered with an error: %2. It may have handled the notification all the same.")
                  : Words::tr("%1 did not confirm the other attempts: %2. They may have arrived all the same."),
              {receiver, error});
    out.ruling.advice = adviceFor(receiver);
    return out;
}

Explanation explainInterruptions(const GroupHistory& history, const std::vector<Sending>& sendings)
{
    const auto receiver = receiverOf(history);
    const int uncertain = sum(sendings, [](const Sending& sending) { return sending.uncertain(); });
    Explanation out{.cause = "interrupted"};
    out.ruling = {.is = Answer::Yes,
        .answer = filled(Words::tr("%1 may have received %2: %3."),
            {receiver, countWords(static_cast<std::size_t>(uncertain), "more notification"),
                joined(sendings, "; ", [](const Sending& sending) { return sending.interruption; })}),
        .because = Words::tr("An Alertmanager only notes a notification in its log once the receiver has confirmed it. "
                             "Without this entry, the notification is sent again."),
        .advice = adviceFor(receiver)};
    for (const auto& sending : sendings)
        out.ruling.conclusions.push_back({.at = sending.at,
            .member = sending.member,
            .what = filled(Words::tr("may have notified %1"), {receiver}),
            .how = sending.interruption});
    return out;
}

} // namespace attempts_detail

std::vector<Explanation> explainSendings(const GroupHistory& history, const std::vector<Sending>& sendings)
{
    std::vector<Sending> interrupted, failed;
    std::ranges::partition_copy(sendings, std::back_inserter(interrupted), std::back_inserter(failed),
        [](const Sending& sending) { return !sending.interruption.empty() && sending.uncertain() > 0; });
    std::vector<Explanation> out;
    if (!interrupted.empty())
        out.push_back(attempts_detail::explainInterruptions(history, interrupted));
    if (!failed.empty())
        out.push_back(attempts_detail::explainRetries(history, failed));
    return out;
}

Ruling rulingOfFailures(const GroupHistory& history, const std::vector<Sending>& sendings)
{
    using namespace attempts_detail;
    const auto receiver = receiverOf(history);
    const int unanswered = sum(sendings, [](const Sending& sending) { return sending.unanswered; });
    const int refused = sum(sendings, [](const Sending& sending) { return sending.refused; });
    Ruling out{.is = Answer::Yes, .because = lastError(sendings)};
    if (unanswered == 0) {
        out.answer =
            filled(refused > 0 ? Words::tr("%1 did not accept the notification, but answered with an error: %2.")
                               : Words::tr("No notification came because %1 could not be reached: %2."),
                {receiver, whoTried(sendings)});
        return out;
    }
    out.answer = filled(Words::tr("%1 did not confirm any notification, but these attempts may have arrived: %2."),
        {receiver, whoTried(sendings)});
    out.because =
        filled(Words::tr("The attempts ended with: %1. This does not say whether they arrived."), {out.because});
    out.advice = adviceFor(receiver);
    return out;
}

} // namespace halab::explain
