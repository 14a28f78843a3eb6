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

/// Smaller clock offsets are ignored, because gossip latency could explain them.
constexpr Duration clocksDiffer = milliseconds{500};

/// Takes a flush's group from a notification with the same alerts. The JSON logs of 0.28 omit it from "flushing".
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

/// Recovers the fingerprints and states of flushed alerts from the alerts that the member received, because 0.33 logs
/// only counts by name. Leaves a flush unchanged if the counts do not match.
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

/// Finds each entry's writer by matching its timestamp to a notification. With two members, falls back to the other
/// one.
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
            return fact.what != What::EntryCame || one.member != fact.member; // own entries are not gossiped back
        });
        if (message != nullptr)
            fact.entry->writer = message->member;
        if (fact.entry->writer.empty() && fact.what == What::EntryCame && record.members.size() == 2)
            fact.entry->writer = fact.member == record.members.begin()->first ? record.members.rbegin()->first
                                                                              : record.members.begin()->first;
    }
}

/// Estimates the clock offsets between members from the timestamps of gossiped entries.
class Clocks {
public:
    explicit Clocks(const Record& record)
    {
        for (const auto& fact : record.facts) {
            if (fact.what == What::EntryCame && fact.entry && !fact.entry->writer.empty() && !isZero(fact.entry->at))
                learn(fact.member, fact.entry->writer, fact.at - fact.entry->at);
        }
    }

    /// Returns how far the clock of `member` is ahead of `other`, or std::nullopt if they exchanged no entries. Transit
    /// can take long if a member is paused, so only an entry that arrives before it was written proves an offset.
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
    /// Picks an offset between the bounds: zero if possible, otherwise the midpoint, which assumes equal transit times.
    /// Uses the bound nearest to zero if one direction was too slow for that assumption.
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

    /// By recipient and writer, including their clock offset.
    std::map<std::pair<std::string, std::string>, Duration> m_least;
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
        // Pick a member with a known offset to an aligned one. If there is none, the next member keeps its clock.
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
