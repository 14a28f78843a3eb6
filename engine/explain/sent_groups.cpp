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

/// The last flush of each group by one member.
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

    /// The groups that were flushed with this alert; null for none.
    const std::set<std::string>* groupsWith(const AlertMark& alert) const
    {
        for (const auto* key : {&alert.id, &alert.name})
            if (const auto groups = m_groupsOfAlerts.find(*key); groups != m_groupsOfAlerts.end())
                return &groups->second;
        return nullptr;
    }

    /// The last one of these groups, of any without them; rather one that is not in `done`.
    const Fact* last(const std::set<std::string>& groups, const std::set<const Fact*>& done = {}) const
    {
        static constexpr std::ptrdiff_t nearby = 50; // mostly it is among these; many groups are slow to ask for each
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
    /// Of several groups that were flushed at once, one that has something to tell.
    template <class Iterator, class IsOpen> const Fact* withNews(Iterator last, Iterator end, IsOpen isOpen) const
    {
        static constexpr Duration atOnce = std::chrono::seconds{1};
        for (auto flush = last; flush != end && (*last)->at - (*flush)->at < atOnce; ++flush)
            if (m_news.contains(*flush) && isOpen(*flush))
                return *flush;
        return *last;
    }

    std::vector<const Fact*> m_recent; ///< all, in order
    std::map<std::string, const Fact*> m_flushes;
    std::map<std::string, std::set<std::string>> m_groupsOfAlerts; ///< by fingerprint; by name where a log has none
    std::set<const Fact*> m_news; ///< flushes of alerts that the one before did not have, or has had otherwise
};

/// Flushes whose outcome is known, for each member and integration: each of them leads to one.
class Done {
public:
    const std::set<const Fact*>& of(const Fact& outcome) { return m_flushes[keyOf(outcome)]; }
    void note(const Fact& outcome, const Fact* flush)
    {
        if (outcome.what != What::AttemptFailed) // then another attempt follows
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

/// The groups of each receiver: those that a line or an entry names with it, and those whose flushes were mostly
/// followed by a line about it at once.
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
            continue; // others flushed at the same time
        int most = 0;
        for (const auto& [group, number] : groups)
            most = std::max(most, number);
        for (const auto& [group, number] : groups)
            if (number * 2 > most)
                out[receiver].insert(group);
    }
    return out;
}

/// The groups that a receiver's notification may be about. A group's first one comes before anything names the two
/// together, and a log may end right after it.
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

    /// A flush on a route that leads to the receiver. Where all these have had their outcome, one on an unknown route.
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
    std::map<std::string, std::map<Answer, std::set<std::string>>>
        m_groups; ///< by receiver, and whether they lead there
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
    std::set<std::pair<std::string, Time>> named; // entries: each is of one notification, also where two come at once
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
        else if (const auto* groups = own.groupsWith(fact.alerts.front())) // lines of one moment stand in any order
            flush = own.last(*groups, done.of(fact));
        fact.target.group = flush == nullptr ? std::string() : flush->target.group;
        if (flush != nullptr)
            done.note(fact, flush);
    }
}

} // namespace halab::explain
