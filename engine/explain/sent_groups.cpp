#include "explain/sent_groups.h"

#include "explain/receiver_routes.h"
#include "explain/timetable.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace halab::explain {

namespace sent_groups_detail {

using std::chrono::milliseconds;

/// An index of one member's flushes so far.
class Flushes {
public:
    void flushed(const Fact& fact)
    {
        const auto* before = std::exchange(m_flushes[fact.target.group], &fact);
        m_recent.push_back(&fact);
        if (before == nullptr || before->alerts != fact.alerts)
            m_news.insert(&fact);
        for (const auto& alert : fact.alerts)
            m_groupsOfAlerts[alert.id.empty() ? alert.name : alert.id].insert(fact.target.group);
    }

    /// Returns the groups that were flushed with this alert, or nullptr.
    const std::set<std::string>* groupsWith(const AlertMark& alert) const
    {
        for (const auto* key : {&alert.id, &alert.name})
            if (const auto groups = m_groupsOfAlerts.find(*key); groups != m_groupsOfAlerts.end())
                return &groups->second;
        return nullptr;
    }

    /// Returns the latest flush of one of `groups` (of any group if empty), or nullptr. Prefers one that is not in
    /// `completed`.
    const Fact* last(const std::set<std::string>& groups, const std::set<const Fact*>& done = {}) const
    {
        static constexpr std::ptrdiff_t nearby = 50; // usually enough, and faster than looking up many groups
        const auto begin = m_recent.rbegin();
        const auto end = begin + std::min<std::ptrdiff_t>(nearby, m_recent.rend() - begin);
        const auto isWanted = [&](const Fact* flush) { return groups.empty() || groups.contains(flush->target.group); };
        const auto open =
            std::find_if(begin, end, [&](const Fact* flush) { return isWanted(flush) && !done.contains(flush); });
        if (open != end)
            return withNews(open, end, [&](const Fact* flush) { return isWanted(flush) && !done.contains(flush); });
        if (const auto found = std::find_if(begin, end, isWanted); found != end)
            return *found;
        const Fact* out = nullptr;
        for (const auto& group : groups)
            if (const auto flush = m_flushes.find(group);
                flush != m_flushes.end() && (out == nullptr || flush->second->at > out->at))
                out = flush->second;
        return out;
    }

private:
    /// Returns a pending flush with changed alerts from the second up to `last`, or else `*last`.
    template <class Iterator, class IsOpen> const Fact* withNews(Iterator last, Iterator end, IsOpen isOpen) const
    {
        static constexpr Duration atOnce = std::chrono::seconds{1};
        for (auto flush = last; flush != end && (*last)->at - (*flush)->at < atOnce; ++flush)
            if (m_news.contains(*flush) && isOpen(*flush))
                return *flush;
        return *last;
    }

    std::vector<const Fact*> m_recent; ///< Sorted by time.
    std::map<std::string, const Fact*> m_flushes;
    /// By fingerprint, or by name if the log has no fingerprints.
    std::map<std::string, std::set<std::string>> m_groupsOfAlerts;
    std::set<const Fact*> m_news; ///< Flushes whose alerts or states differ from the group's previous flush.
};

/// The flushes that already have an outcome, by member and integration. A flush has one outcome per integration.
class Done {
public:
    const std::set<const Fact*>& of(const Fact& outcome) { return m_flushes[keyOf(outcome)]; }
    void note(const Fact& outcome, const Fact* flush)
    {
        if (outcome.what != What::AttemptFailed) // a failed attempt is retried
            m_flushes[keyOf(outcome)].insert(flush);
    }

private:
    using Key = std::tuple<std::string, std::string, std::string>;
    static Key keyOf(const Fact& outcome)
    {
        return {outcome.member, outcome.target.receiver, outcome.target.integration};
    }

    std::map<Key, std::set<const Fact*>> m_flushes;
};

/// Maps each receiver to the groups that events name together with it. If there are none, uses the groups whose flushes
/// most often directly precede its notifications.
std::map<std::string, std::set<std::string>> groupsOfReceivers(const Record& record)
{
    static constexpr Duration atOnce = milliseconds{100};
    std::map<std::string, std::set<std::string>> out;
    std::map<std::string, std::map<std::string, int>> votes;
    std::map<std::string, Flushes> flushes; // by member
    Done done;
    for (const auto& fact : record.facts) {
        const auto& target = fact.target;
        if (fact.what == What::Flushed && !target.group.empty())
            flushes[fact.member].flushed(fact);
        else if (!target.group.empty() && !target.receiver.empty())
            out[target.receiver].insert(target.group);
        else if (const auto* flush = target.receiver.empty() ? nullptr : flushes[fact.member].last({}, done.of(fact));
                 flush != nullptr && fact.at - flush->at < atOnce) {
            ++votes[target.receiver][flush->target.group];
            done.note(fact, flush);
        }
    }
    for (const auto& [receiver, groups] : votes) {
        if (out.contains(receiver))
            continue; // votes may come from unrelated simultaneous flushes
        int most = 0;
        for (const auto& [group, number] : groups)
            most = std::max(most, number);
        for (const auto& [group, number] : groups)
            if (number * 2 > most)
                out[receiver].insert(group);
    }
    return out;
}

/// Narrows down by route the groups that a receiver's notification may belong to. A group's first notification precedes
/// any event that names both, and the log may end right after it.
class Candidates {
public:
    explicit Candidates(const Record& record)
    {
        ReceiverRoutes routes;
        const auto known = groupsOfReceivers(record);
        for (const auto& [receiver, groups] : known)
            for (const auto& group : groups)
                routes.learn({.group = group, .receiver = receiver, .integration = {}});
        std::set<std::string> flushed;
        for (const auto& fact : record.facts)
            if (fact.what == What::Flushed && !fact.target.group.empty() && flushed.insert(fact.target.group).second)
                for (const auto& [receiver, groups] : known)
                    m_groups[receiver][routes.leads(fact.target.group, receiver)].insert(fact.target.group);
    }

    /// Returns the likely flush of `outcome`, or nullptr. Prefers a route known to lead to the receiver, and tries
    /// unknown routes if all those flushes are completed.
    const Fact* flushOf(const Fact& outcome, const Flushes& flushes, const std::set<const Fact*>& done) const
    {
        const auto own = m_groups.find(outcome.target.receiver);
        if (own == m_groups.end())
            return flushes.last({}, done);
        const auto last = [&](Answer leads) {
            const auto groups = own->second.find(leads);
            return groups == own->second.end() ? nullptr : flushes.last(groups->second, done);
        };
        const auto* sure = last(Answer::Yes);
        if (sure != nullptr && !done.contains(sure))
            return sure;
        const auto* other = last(Answer::Unknown);
        return other != nullptr && !done.contains(other) ? other : sure;
    }

private:
    /// By receiver, then by whether the group's route leads to it.
    std::map<std::string, std::map<Answer, std::set<std::string>>> m_groups;
};

} // namespace sent_groups_detail

void nameSentGroups(Record& record)
{
    using namespace sent_groups_detail;
    Timetable<std::pair<std::string, std::string>, Entry> entries; // by receiver and integration
    for (const auto& fact : record.facts)
        if (fact.entry)
            entries.add({fact.target.receiver, fact.target.integration}, fact.entry->at, &*fact.entry);
    const Candidates candidates(record);
    std::map<std::string, Flushes> flushes; // by member
    std::set<std::pair<std::string, Time>> named; // each entry matches one notification, even if two are simultaneous
    Done done;
    for (auto& fact : record.facts) {
        if (fact.what == What::Flushed && !fact.target.group.empty())
            flushes[fact.member].flushed(fact);
        if ((fact.what != What::Sent && fact.what != What::KeptSilent) || !fact.target.group.empty())
            continue;
        const auto* entry = fact.what != What::Sent
            ? nullptr
            : entries.nearest({fact.target.receiver, fact.target.integration}, fact.at, [&](const Entry& one) {
                  return !named.contains({one.target.group, one.at});
              });
        if (entry != nullptr) {
            fact.target.group = entry->target.group;
            named.emplace(entry->target.group, entry->at);
            done.note(fact, flushes[fact.member].last({fact.target.group}, done.of(fact)));
            continue;
        }
        const auto& own = flushes[fact.member];
        const Fact* flush = nullptr;
        if (fact.alerts.empty())
            flush = candidates.flushOf(fact, own, done.of(fact));
        else if (const auto* groups = own.groupsWith(fact.alerts.front())) // simultaneous lines are unordered
            flush = own.last(*groups, done.of(fact));
        fact.target.group = flush == nullptr ? std::string() : flush->target.group;
        if (flush != nullptr)
            done.note(fact, flush);
    }
}

} // namespace halab::explain
