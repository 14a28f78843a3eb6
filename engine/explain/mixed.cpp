#include "explain/mixed.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace halab::explain {

namespace mixed_detail {

using std::chrono::milliseconds;

constexpr std::size_t membersMax = 9; ///< More simultaneous lines than this must have another cause.
/// Flushes of a group within this time come from different members, since one member waits group_interval between
/// flushes.
constexpr Duration atOnce = milliseconds{900};
/// An entry written within this time of a notification belongs to it. Entries of other members are further away.
constexpr Duration writtenWithin = milliseconds{50};
/// Delays up to this are too short to be a peer wait.
constexpr Duration noTurn = milliseconds{300};

using SentTimes = std::map<Target, Time>;

/// Returns the time between a notification log entry and the last send to its target, or Duration::max() if there was
/// none.
Duration apart(const Fact& entry, const SentTimes& sent)
{
    const auto found = sent.find(entry.target);
    return found == sent.end() || !entry.entry ? Duration::max() : std::chrono::abs(entry.entry->at - found->second);
}

/// Estimates how many members wrote a stream, from patterns that a single member cannot produce.
class Evidence {
public:
    /// Adds the next event. `otherSendTimes` holds when members with separate logs sent to the same target.
    void take(const Fact& fact, const SentTimes& others)
    {
        if (!fact.target.group.empty() && !fact.target.receiver.empty())
            m_receivers[fact.target.group].insert(fact.target.receiver);
        if (fact.what == What::Started || fact.what == What::ConfigLoaded) {
            m_sent.clear(); // the member may now receive all entries again, including its own
            m_entries.clear();
            for (auto& [group, rounds] : m_rounds) // and flushes its groups once more
                if (!rounds.empty())
                    rounds.back().last = fact.at - 2 * atOnce;
        } else if (fact.what == What::Sent) {
            m_sent[fact.target] = fact.at;
        } else if (fact.what == What::EntryCame && fact.entry) {
            // A member never receives its own entry, and receives each other entry once.
            const bool isOwn = apart(fact, m_sent) < std::min(writtenWithin, apart(fact, others));
            const auto times = ++m_entries[{fact.target, fact.entry->at}];
            m_byEntries = std::max(m_byEntries, isOwn ? times + 1 : times);
        } else if (fact.what == What::Flushed && !fact.target.group.empty()) {
            auto& rounds = m_rounds[fact.target.group];
            if (rounds.empty() || fact.at - rounds.back().last > atOnce)
                rounds.push_back({.last = fact.at, .flushes = 0});
            rounds.back().last = fact.at;
            ++rounds.back().flushes;
        }
    }

    std::size_t members() const { return std::min(std::max(m_byEntries, byFlushes()), membersMax); }

private:
    struct Round {
        Time last;
        std::size_t flushes;
    };

    /// Returns the member count that most flush rounds suggest. Routes with equal matchers share a group key, so
    /// flushes are divided by the number of receivers.
    std::size_t byFlushes() const
    {
        std::map<std::size_t, int> votes;
        for (const auto& [group, rounds] : m_rounds) {
            const auto receivers = m_receivers.find(group);
            const auto routes = receivers == m_receivers.end() ? 1 : receivers->second.size();
            for (const auto& round : rounds)
                if (round.flushes <= membersMax * routes)
                    ++votes[std::max<std::size_t>(round.flushes / routes, 1)];
        }
        const auto most = std::ranges::max_element(votes, {}, [](const auto& vote) { return vote.second; });
        return most == votes.end() ? 1 : most->first;
    }

    SentTimes m_sent;
    std::map<std::string, std::vector<Round>> m_rounds; ///< by group
    std::map<std::string, std::set<std::string>> m_receivers; ///< by group
    std::map<std::pair<Target, Time>, std::size_t> m_entries; ///< How often each entry was received.
    std::size_t m_byEntries = 1;
};

/// Distributes one group's events among the members that share a stream. Their order is determined at the end.
class Sharers {
public:
    explicit Sharers(std::size_t number)
        : m_slots(number)
        , m_last(number - 1)
    {
    }

    void flushed(Fact& fact)
    {
        const auto& last = m_slots[m_last];
        const bool isNewRound = !last.flushed || fact.at - *last.flushed > atOnce;
        m_last = isNewRound && m_isNear ? 0 : (m_last + 1) % m_slots.size();
        m_isNear = m_isNear || (last.flushed && !isNewRound);
        auto& slot = m_slots[m_last];
        slot.flushed = fact.at;
        slot.sent.clear();
        slot.facts.push_back(&fact);
    }

    void sent(Fact& fact)
    {
        auto& slot = senderOf(fact);
        if (slot.flushed)
            slot.waited = std::min(slot.waited, beginOf(fact) - *slot.flushed);
        slot.sent[fact.target] = fact.at;
        slot.facts.push_back(&fact);
    }

    /// Assigns a failed or skipped notification to its likely sender.
    void tried(Fact& fact) { senderOf(fact).facts.push_back(&fact); }

    /// Assigns a gossiped entry to the next member that has neither written nor received it.
    void entryCame(Fact& fact)
    {
        const auto writer =
            std::ranges::min_element(m_slots, {}, [&](const Slot& slot) { return apart(fact, slot.sent); });
        const bool isWritten = apart(fact, writer->sent) < Duration::max();
        auto& times = m_entries[{fact.target, fact.entry->at}];
        for (std::size_t i = 0, others = 0; i < m_slots.size(); ++i)
            if ((!isWritten || &m_slots[i] != &*writer) && others++ == times) {
                m_slots[i].facts.push_back(&fact);
                break;
            }
        ++times;
    }

    /// Sets the member and position of every event. `names` is in notification order. Members that notify without
    /// waiting do not see each other, and all get position 0.
    void give(const std::vector<std::string>& names)
    {
        std::vector<const Slot*> order;
        order.reserve(m_slots.size());
        for (const auto& slot : m_slots)
            order.push_back(&slot);
        std::ranges::stable_sort(order, {}, &Slot::waited);
        for (std::size_t i = 0; i < order.size(); ++i) {
            const auto waited = order[i]->waited;
            const bool hasTurn = waited == Duration::max() || waited - order[0]->waited > noTurn;
            for (auto* fact : order[i]->facts)
                std::tie(fact->member, fact->position) = std::pair(names[i], hasTurn ? static_cast<int>(i) : 0);
        }
    }

private:
    struct Slot {
        std::optional<Time> flushed;
        SentTimes sent; ///< since the last flush
        Duration waited = Duration::max(); ///< the shortest time from a flush to its notification
        std::vector<Fact*> facts;
    };

    static Time beginOf(const Fact& fact) { return fact.at - fact.took.value_or(Duration{}); }

    /// Returns the member that flushed most recently and has not yet sent to the event's target.
    Slot& senderOf(const Fact& fact)
    {
        static constexpr Duration inaccuracy = milliseconds{5};
        return *std::ranges::min_element(m_slots, {}, [&](const Slot& slot) {
            const bool isPossible =
                slot.flushed && !slot.sent.contains(fact.target) && *slot.flushed <= beginOf(fact) + inaccuracy;
            return isPossible ? beginOf(fact) - *slot.flushed : Duration::max();
        });
    }

    std::vector<Slot> m_slots;
    std::size_t m_last;
    bool m_isNear = false; ///< The members flush almost simultaneously.
    std::map<std::pair<Target, Time>, std::size_t> m_entries; ///< How often each entry was received.
};

/// Assigns the receipts of each alert to the members in rotation, because every member receives every alert.
class Arrivals {
public:
    std::size_t next(const Fact& fact, std::size_t members)
    {
        return m_counts[fact.alerts.empty() ? AlertMark{} : fact.alerts.front()]++ % members;
    }

private:
    std::map<AlertMark, std::size_t> m_counts;
};

void split(const std::string& stream, std::size_t members, Record& record)
{
    std::vector<std::string> names;
    names.reserve(members);
    for (std::size_t i = 1; i <= members; ++i)
        names.push_back(stream + " (" + std::to_string(i) + ")");
    std::map<std::string, Sharers> groups;
    Arrivals arrivals;
    for (auto& fact : record.facts) {
        if (fact.member != stream || fact.what == What::EntryKept)
            continue;
        const bool isDoubtful = fact.target.group.empty() && !fact.perhaps.empty();
        auto& group = groups.try_emplace(isDoubtful ? fact.perhaps.front() : fact.target.group, members).first->second;
        if (fact.what == What::Flushed)
            group.flushed(fact);
        else if (fact.what == What::Sent)
            group.sent(fact);
        else if (fact.what == What::EntryCame)
            group.entryCame(fact);
        else if (fact.what == What::AlertCame)
            fact.member = names[arrivals.next(fact, members)];
        else if (fact.what == What::UdpBlocked || fact.what == What::PeerSuspected)
            fact.member = names.front(); // it concerns both members
        else if (isDoubtful || !fact.target.group.empty())
            group.tried(fact);
    }
    for (auto& [name, group] : groups)
        group.give(names);
    // The remaining events, such as starts and joins, cannot be attributed to a member.
    std::erase_if(
        record.facts, [&](const Fact& fact) { return fact.member == stream && fact.what != What::EntryKept; });
    auto member = record.members.extract(stream).mapped();
    member.isToldApart = true;
    for (const auto& name : names)
        record.members[name] = member;
}

/// Returns an estimator for each unnamed stream. Entries that another member's log explains are not evidence.
std::map<std::string, Evidence> evidenceOf(const Record& record)
{
    std::map<std::string, Evidence> out;
    for (const auto& [name, member] : record.members)
        if (member.hasLog && !member.isNamed && member.id.empty())
            out[name];
    std::map<std::string, SentTimes> sent; // by member
    for (const auto& fact : record.facts) {
        if (fact.what == What::Sent)
            sent[fact.member][fact.target] = fact.at;
        const auto stream = out.find(fact.member);
        if (stream == out.end())
            continue;
        SentTimes others;
        if (fact.what == What::EntryCame)
            for (const auto& [member, times] : sent)
                if (const auto its = times.find(fact.target); member != fact.member && its != times.end())
                    if (const auto [known, isNew] = others.insert(*its); !isNew && fact.entry &&
                        std::chrono::abs(fact.entry->at - its->second) <
                            std::chrono::abs(fact.entry->at - known->second))
                        known->second = its->second;
        stream->second.take(fact, others);
    }
    return out;
}

} // namespace mixed_detail

void tellApart(Record& record)
{
    using namespace mixed_detail;
    for (const auto& [name, evidence] : evidenceOf(record))
        if (const auto members = evidence.members(); members > 1)
            split(name, members, record);
}

} // namespace halab::explain
