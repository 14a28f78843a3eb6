#include "explain/links.h"

#include "explain/failed_groups.h"
#include "explain/log_facts.h"
#include "explain/mixed.h"
#include "explain/own_names.h"
#include "explain/sent_groups.h"
#include "explain/timetable.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

namespace halab::explain {

namespace links_detail {

using std::chrono::milliseconds;

/// Gossip takes a part of this; less is no difference between clocks.
constexpr Duration clocksDiffer = milliseconds{500};

/// The 0.28 that writes JSON leaves the group out of "flushing"; the message that followed names it.
void nameFlushes(Record& record)
{
    std::map<std::vector<AlertMark>, std::string> groups;
    for (const auto& fact : record.facts)
        if (fact.what == What::Sent && !fact.target.group.empty() && !fact.alerts.empty())
            groups.emplace(fact.alerts, fact.target.group);
    for (auto& fact : record.facts)
        if (const auto found = groups.find(fact.alerts);
            fact.what == What::Flushed && fact.target.group.empty() && found != groups.end())
            fact.target.group = found->second;
}

/// 0.33 counts the alerts of a flush by their names. What its member was told before says which ones they are, and
/// whether they are over; where the numbers do not fit, nothing does.
void nameAlerts(Record& record)
{
    struct Told {
        bool isFiring;
        Time at;
    };
    std::map<std::pair<std::string, std::string>, std::map<std::string, Told>> told; // by member and name, each by id
    std::map<std::pair<std::string, std::string>, Time> flushed; // by member and group
    for (auto& fact : record.facts) {
        if (fact.what == What::AlertCame)
            for (const auto& alert : fact.alerts)
                told[{fact.member, alert.name}][alert.id] = {.isFiring = alert.isFiring, .at = fact.at};
        if (fact.what != What::Flushed || fact.alerts.empty() || !fact.alerts.front().id.empty())
            continue;
        const auto last = std::exchange(flushed[{fact.member, fact.target.group}], fact.at);
        std::vector<AlertMark> marks;
        for (const auto& alert : fact.alerts)
            for (const auto& [id, its] : told[{fact.member, alert.name}])
                if (its.isFiring || its.at > last)
                    marks.push_back({.name = alert.name, .id = id, .isFiring = its.isFiring});
        if (std::cmp_equal(marks.size(), fact.number))
            fact.alerts = std::move(marks);
    }
}

/// By the time in the entry, which is that of the message. Of two members the other one is left.
void nameWriters(Record& record)
{
    Timetable<Target, Fact> sent;
    for (const auto& fact : record.facts)
        if (fact.what == What::Sent)
            sent.add(fact.target, fact.at, &fact);
    for (auto& fact : record.facts) {
        if (!fact.entry || !fact.entry->writer.empty())
            continue;
        const auto* message = sent.nearest(fact.entry->target, fact.entry->at, [&](const Fact& one) {
            return fact.what != What::EntryCame || one.member != fact.member; // its own entry does not come back
        });
        if (message != nullptr)
            fact.entry->writer = message->member;
        if (fact.entry->writer.empty() && fact.what == What::EntryCame && record.members.size() == 2)
            fact.entry->writer = fact.member == record.members.begin()->first ? record.members.rbegin()->first
                                                                              : record.members.begin()->first;
    }
}

/// How far one clock is ahead of another one, by what was gossiped between the two.
class Clocks {
public:
    explicit Clocks(const Record& record)
    {
        for (const auto& fact : record.facts) {
            if (fact.what == What::EntryCame && fact.entry && !fact.entry->writer.empty() && !isZero(fact.entry->at))
                learn(fact.member, fact.entry->writer, fact.at - fact.entry->at);
        }
    }

    /// Nothing without gossip between them. An entry travels for a moment, or for long to a member that stands still:
    /// only one that arrives before it was written proves that a clock is wrong.
    std::optional<Duration> ahead(const std::string& member, const std::string& other) const
    {
        const auto there = m_least.find({member, other});
        const auto back = m_least.find({other, member});
        if (there == m_least.end() && back == m_least.end())
            return std::nullopt;
        if (there != m_least.end() && back != m_least.end())
            return significant(between(-back->second, there->second));
        return there != m_least.end() ? significant(std::min(there->second, Duration{}))
                                      : significant(-std::min(back->second, Duration{}));
    }

private:
    /// In the middle, as both ways take the same time, unless one of them took too long for that.
    static Duration between(Duration least, Duration most)
    {
        static constexpr Duration usual = std::chrono::seconds{1};
        if (least <= Duration{} && most >= Duration{})
            return {};
        const auto nearest = least > Duration{} ? least : most;
        const auto middle = (least + most) / 2;
        return std::chrono::abs(middle - nearest) > usual ? nearest : middle;
    }

    static Duration significant(Duration span) { return std::chrono::abs(span) < clocksDiffer ? Duration{} : span; }

    void learn(const std::string& member, const std::string& writer, Duration span)
    {
        const auto [known, isNew] = m_least.try_emplace({member, writer}, span);
        if (!isNew)
            known->second = std::min(known->second, span);
    }

    std::map<std::pair<std::string, std::string>, Duration> m_least; ///< by who got it and who wrote it
};

void alignClocks(Record& record)
{
    const Clocks clocks(record);
    std::set<std::string> aligned;
    std::vector<std::string> waiting;
    waiting.reserve(record.members.size());
    for (const auto& [name, member] : record.members)
        waiting.push_back(name);
    while (!waiting.empty()) {
        // The next one that is tied to a clock that is known; without one it stays as it is.
        auto next = waiting.begin();
        for (auto it = waiting.begin(); it != waiting.end() && !aligned.empty(); ++it) {
            const auto tie = std::find_if(aligned.begin(), aligned.end(),
                [&](const auto& other) { return clocks.ahead(*it, other).has_value(); });
            if (tie == aligned.end())
                continue;
            record.members[*it].ahead = *clocks.ahead(*it, *tie) + record.members[*tie].ahead;
            next = it;
            break;
        }
        aligned.insert(*next);
        waiting.erase(next);
    }
    for (auto& fact : record.facts) {
        if (fact.entry && record.members.contains(fact.entry->writer)) {
            fact.entry->at -= record.members[fact.entry->writer].ahead;
            if (!isZero(fact.entry->expires))
                fact.entry->expires -= record.members[fact.entry->writer].ahead;
        }
        fact.at =
            fact.what == What::EntryKept && fact.entry ? fact.entry->at : fact.at - record.members[fact.member].ahead;
    }
    for (auto& [name, member] : record.members) {
        if (member.hasLog) {
            member.from -= member.ahead;
            member.until -= member.ahead;
        }
    }
    record.sort();
}

} // namespace links_detail

void joinFacts(Record& record)
{
    separateFailures(record.facts);
    putOwnNamesFirst(record.facts);
    nameSentGroups(record);
    links_detail::nameFlushes(record);
    links_detail::nameAlerts(record);
    nameFailedGroups(record);
    tellApart(record);
    links_detail::nameWriters(record);
    links_detail::alignClocks(record);
}

} // namespace halab::explain
