#include "explain/interrupted.h"

#include "base/human_duration.h"
#include "base/words.h"
#include "explain/turns.h"
#include "explain/words.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

namespace halab::explain {

namespace interrupted_detail {

std::vector<AlertMark> sorted(std::vector<AlertMark> alerts)
{
    std::ranges::sort(alerts);
    return alerts;
}

bool isOutcome(const Fact& fact)
{
    return fact.what == What::Sent || fact.what == What::AttemptFailed || fact.what == What::GaveUp ||
        fact.what == What::KeptSilent;
}

/// Returns the later notification that delivered the alerts of `flush`, or nullptr if there is none or the flush had
/// nothing new.
const Message* replacement(const GroupHistory& history, const Fact& flush)
{
    const auto& messages = history.messages;
    const auto next = std::ranges::upper_bound(messages, flush.at, {}, &Message::at);
    const auto alerts = sorted(flush.alerts);
    const bool isKnown = next != messages.begin() && std::prev(next)->alerts == alerts;
    const bool isSame = next != messages.end() && next->flushed && next->alerts == alerts &&
        std::chrono::abs(*next->flushed - flush.at) < oneRound;
    return isSame && !isKnown ? &*next : nullptr;
}

class Search {
public:
    Search(const Record& record, const Cluster& cluster, const GroupHistory& history)
        : m_record(record)
        , m_cluster(cluster)
        , m_history(history)
    {
    }

    std::vector<Sending> run()
    {
        std::map<std::string, const Fact*> open; // by member: the last flush without a known outcome
        for (const auto* fact : m_history.facts) {
            auto& flush = open[fact->member];
            if (flush != nullptr && m_cluster.wasStarted(fact->member, flush->at, fact->at))
                judge(*std::exchange(flush, nullptr), true);
            if (fact->what == What::Flushed)
                flush = fact;
            else if (isOutcome(*fact))
                flush = nullptr;
        }
        for (const auto& [member, flush] : open)
            if (flush != nullptr)
                judge(*flush, m_cluster.wasStarted(member, flush->at, Time::max()));
        return std::move(m_out);
    }

private:
    /// Records an interrupted send for a flush without an outcome. Only the member at position 0 is certain to have
    /// sent.
    void judge(const Fact& flush, bool hasRestarted)
    {
        const auto member = m_record.members.find(flush.member);
        const auto* next = replacement(m_history, flush);
        const bool isFromLog = flush.source.event == 0 && member != m_record.members.end();
        if (!isFromLog || next == nullptr || m_cluster.position(flush.member, flush.at) != 0)
            return;
        if (!hasRestarted && next->at <= member->second.until) // the log continues and would show an attempt
            return;
        m_out.push_back({.member = flush.member,
            .at = flush.at,
            .attempts = 1,
            .unanswered = 1,
            .interruption = hasRestarted
                ? filled(Words::tr("%1 flushed the group, and crashed or was killed before the answer came"),
                      {flush.member})
                : filled(Words::tr("the log of %1 ends %2 after it flushed the group"),
                      {flush.member, formatHumanDuration(member->second.until - flush.at)})});
    }

    const Record& m_record;
    const Cluster& m_cluster;
    const GroupHistory& m_history;
    std::vector<Sending> m_out;
};

} // namespace interrupted_detail

std::string interruptionOf(const Record& record, const Fact& gaveUp)
{
    static constexpr Duration before = std::chrono::seconds{10}, after = std::chrono::seconds{1};
    if (!gaveUp.text.ends_with("context canceled"))
        return {};
    const auto begin = std::ranges::lower_bound(record.facts, gaveUp.at - before, {}, &Fact::at);
    const auto end = std::ranges::upper_bound(record.facts, gaveUp.at + after, {}, &Fact::at);
    const auto has = [&](What what) {
        return std::any_of(
            begin, end, [&](const Fact& fact) { return fact.what == what && fact.member == gaveUp.member; });
    };
    return filled(has(What::Stopping) ? Words::tr("%1 was stopped before the answer came")
            : has(What::ConfigLoaded) ? Words::tr("%1 reloaded its configuration before the answer came")
                                      : Words::tr("%1 was stopped or reloaded before the answer came"),
        {gaveUp.member});
}

std::vector<Sending> sendingsCutShort(const Record& record, const Cluster& cluster, const GroupHistory& history)
{
    return interrupted_detail::Search(record, cluster, history).run();
}

} // namespace halab::explain
