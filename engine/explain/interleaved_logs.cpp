#include "explain/interleaved_logs.h"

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

namespace {

using std::chrono::milliseconds;

/// Maximum number of members assumed to share one log stream. A larger number of simultaneous lines must have another
/// cause.
constexpr std::size_t streamMembersMax = 9;
/// Flushes of a group within this time come from different members, since one member waits group_interval between
/// flushes.
constexpr Duration flushRoundWindow = milliseconds{900};
/// The maximum time between a notification and its own notification log entry. An entry that is further away is assumed
/// to come from another member.
constexpr Duration ownEntryDelayMax = milliseconds{50};
/// Delays up to this are too short to be a peer wait.
constexpr Duration peerWaitMin = milliseconds{300};

using SentTimes = std::map<NotificationTarget, Time>;

/// Returns the time between a notification log entry and the last send to its target, or Duration::max() if there was
/// none.
Duration distanceToSend(const HistoryEvent& entry, const SentTimes& sent)
{
    const auto found = sent.find(entry.target);
    return found == sent.end() || !entry.entry ? Duration::max() : std::chrono::abs(entry.entry->at - found->second);
}

/// Estimates how many members wrote a stream, from patterns that a single member cannot produce.
class MemberCountEstimator {
public:
    /// Adds the next event of the stream. `otherSendTimes` holds the send times of members outside this stream, for the
    /// event's target.
    void addEvent(const HistoryEvent& event, const SentTimes& otherSendTimes)
    {
        if (!event.target.group.empty() && !event.target.receiver.empty())
            m_receivers[event.target.group].insert(event.target.receiver);
        if (event.kind == HistoryEventKind::Started || event.kind == HistoryEventKind::ConfigLoaded) {
            m_sendTimes.clear(); // the member may now receive all entries again, including its own
            m_entryCounts.clear();
            // end each round, because a start or reload makes the member flush again
            for (auto& [group, rounds] : m_rounds)
                if (!rounds.empty())
                    rounds.back().lastFlushAt = event.at - 2 * flushRoundWindow;
        } else if (event.kind == HistoryEventKind::Sent) {
            m_sendTimes[event.target] = event.at;
        } else if (event.kind == HistoryEventKind::EntryReceived && event.entry) {
            // A member never receives its own entry, and receives each other entry once.
            const bool isOwn =
                distanceToSend(event, m_sendTimes) < std::min(ownEntryDelayMax, distanceToSend(event, otherSendTimes));
            const auto times = ++m_entryCounts[{event.target, event.entry->at}];
            m_countFromEntries = std::max(m_countFromEntries, isOwn ? times + 1 : times);
        } else if (event.kind == HistoryEventKind::Flushed && !event.target.group.empty()) {
            auto& rounds = m_rounds[event.target.group];
            if (rounds.empty() || event.at - rounds.back().lastFlushAt > flushRoundWindow)
                rounds.push_back({.lastFlushAt = event.at, .flushCount = 0});
            rounds.back().lastFlushAt = event.at;
            ++rounds.back().flushCount;
        }
    }

    std::size_t memberCount() const
    {
        return std::min(std::max(m_countFromEntries, countFromFlushes()), streamMembersMax);
    }

private:
    struct FlushRound {
        Time lastFlushAt;
        std::size_t flushCount;
    };

    /// Estimates the member count from simultaneous flushes of the same group. Each round of flushes gives one
    /// estimate, and the most common estimate wins. A round's flush count is divided by the group's number of
    /// receivers, because routes with equal matchers share a group key.
    std::size_t countFromFlushes() const
    {
        std::map<std::size_t, int> votes;
        for (const auto& [group, rounds] : m_rounds) {
            const auto receivers = m_receivers.find(group);
            const auto routes = receivers == m_receivers.end() ? 1 : receivers->second.size();
            for (const auto& round : rounds)
                if (round.flushCount <= streamMembersMax * routes)
                    ++votes[std::max<std::size_t>(round.flushCount / routes, 1)];
        }
        const auto winner = std::ranges::max_element(votes, {}, [](const auto& vote) { return vote.second; });
        return winner == votes.end() ? 1 : winner->first;
    }

    SentTimes m_sendTimes;
    std::map<std::string, std::vector<FlushRound>> m_rounds; ///< by group
    std::map<std::string, std::set<std::string>> m_receivers; ///< by group
    std::map<std::pair<NotificationTarget, Time>, std::size_t> m_entryCounts; ///< How often each entry was received.
    std::size_t m_countFromEntries = 1;
};

/// Distributes one group's events among the members that share a log stream. assignMembers() determines the members'
/// cluster positions once all events have been added.
class GroupEventAssigner {
public:
    explicit GroupEventAssigner(std::size_t memberCount)
        : m_slots(memberCount)
        , m_lastFlushSlot(memberCount - 1)
    {
    }

    void onFlush(HistoryEvent& event)
    {
        const auto& last = m_slots[m_lastFlushSlot];
        const bool isNewRound = !last.flushedAt || event.at - *last.flushedAt > flushRoundWindow;
        m_lastFlushSlot = isNewRound && m_flushTogether ? 0 : (m_lastFlushSlot + 1) % m_slots.size();
        m_flushTogether = m_flushTogether || (last.flushedAt && !isNewRound);
        auto& slot = m_slots[m_lastFlushSlot];
        slot.flushedAt = event.at;
        slot.sendTimes.clear();
        slot.events.push_back(&event);
    }

    void onSent(HistoryEvent& event)
    {
        auto& slot = senderOf(event);
        if (slot.flushedAt)
            slot.shortestWait = std::min(slot.shortestWait, attemptStart(event) - *slot.flushedAt);
        slot.sendTimes[event.target] = event.at;
        slot.events.push_back(&event);
    }

    /// Assigns a failed or skipped notification to its likely sender.
    void onFailureOrSkip(HistoryEvent& event) { senderOf(event).events.push_back(&event); }

    /// Assigns a gossiped entry to the next member that has neither written nor received it.
    void onEntryReceived(HistoryEvent& event)
    {
        const auto writer = std::ranges::min_element(
            m_slots, {}, [&](const MemberSlot& slot) { return distanceToSend(event, slot.sendTimes); });
        const bool isWritten = distanceToSend(event, writer->sendTimes) < Duration::max();
        auto& times = m_entryCounts[{event.target, event.entry->at}];
        for (std::size_t i = 0, nonWriters = 0; i < m_slots.size(); ++i)
            if ((!isWritten || &m_slots[i] != &*writer) && nonWriters++ == times) {
                m_slots[i].events.push_back(&event);
                break;
            }
        ++times;
    }

    /// Sets the member and position of every event. The member with the shortest wait gets the first of `names`, and so
    /// on. If several members notify without waiting, they evidently do not see each other, so all of them get position
    /// 0.
    void assignMembers(const std::vector<std::string>& names)
    {
        std::vector<const MemberSlot*> order;
        order.reserve(m_slots.size());
        for (const auto& slot : m_slots)
            order.push_back(&slot);
        std::ranges::stable_sort(order, {}, &MemberSlot::shortestWait);
        for (std::size_t i = 0; i < order.size(); ++i) {
            const auto waited = order[i]->shortestWait;
            const bool hasPeerWait = waited == Duration::max() || waited - order[0]->shortestWait > peerWaitMin;
            for (auto* event : order[i]->events)
                std::tie(event->member, event->position) = std::pair(names[i], hasPeerWait ? static_cast<int>(i) : 0);
        }
    }

private:
    struct MemberSlot {
        std::optional<Time> flushedAt;
        SentTimes sendTimes; ///< since the last flush
        Duration shortestWait = Duration::max(); ///< the shortest time from a flush to its notification
        std::vector<HistoryEvent*> events;
    };

    static Time attemptStart(const HistoryEvent& event) { return event.at - event.duration.value_or(Duration{}); }

    /// Returns the likely sender of `event`. Candidates are the members that flushed before the attempt and have not
    /// yet sent to its target. The most recent flush wins. Falls back to the first slot.
    MemberSlot& senderOf(const HistoryEvent& event)
    {
        static constexpr Duration inaccuracy = milliseconds{5};
        return *std::ranges::min_element(m_slots, {}, [&](const MemberSlot& slot) {
            const bool isPossible = slot.flushedAt && !slot.sendTimes.contains(event.target) &&
                *slot.flushedAt <= attemptStart(event) + inaccuracy;
            return isPossible ? attemptStart(event) - *slot.flushedAt : Duration::max();
        });
    }

    std::vector<MemberSlot> m_slots;
    std::size_t m_lastFlushSlot;
    bool m_flushTogether = false; ///< The members flush almost simultaneously.
    std::map<std::pair<NotificationTarget, Time>, std::size_t> m_entryCounts; ///< How often each entry was received.
};

/// Assigns the receipts of each alert to the members in rotation, because every member receives every alert.
class AlertRoundRobin {
public:
    std::size_t nextMember(const HistoryEvent& event, std::size_t memberCount)
    {
        return m_counts[event.alerts.empty() ? AlertRef{} : event.alerts.front()]++ % memberCount;
    }

private:
    std::map<AlertRef, std::size_t> m_counts;
};

void splitStream(const std::string& stream, std::size_t memberCount, ClusterHistory& clusterHistory)
{
    std::vector<std::string> names;
    names.reserve(memberCount);
    for (std::size_t i = 1; i <= memberCount; ++i)
        names.push_back(stream + " (" + std::to_string(i) + ")");
    std::map<std::string, GroupEventAssigner> groups;
    AlertRoundRobin arrivals;
    for (auto& event : clusterHistory.events) {
        if (event.member != stream || event.kind == HistoryEventKind::SnapshotEntry)
            continue;
        const bool isAmbiguous = event.target.group.empty() && !event.candidateGroups.empty();
        auto& group = groups.try_emplace(isAmbiguous ? event.candidateGroups.front() : event.target.group, memberCount)
                          .first->second;
        if (event.kind == HistoryEventKind::Flushed)
            group.onFlush(event);
        else if (event.kind == HistoryEventKind::Sent)
            group.onSent(event);
        else if (event.kind == HistoryEventKind::EntryReceived)
            group.onEntryReceived(event);
        else if (event.kind == HistoryEventKind::AlertReceived)
            event.member = names[arrivals.nextMember(event, memberCount)];
        else if (event.kind == HistoryEventKind::UdpBlocked || event.kind == HistoryEventKind::PeerSuspected)
            event.member = names.front(); // it concerns both members
        else if (isAmbiguous || !event.target.group.empty())
            group.onFailureOrSkip(event);
    }
    for (auto& [name, group] : groups)
        group.assignMembers(names);
    // The remaining events, such as starts and joins, cannot be attributed to a member.
    std::erase_if(clusterHistory.events, [&](const HistoryEvent& event) {
        return event.member == stream && event.kind != HistoryEventKind::SnapshotEntry;
    });
    auto member = clusterHistory.members.extract(stream).mapped();
    member.isFromInterleavedLog = true;
    for (const auto& name : names)
        clusterHistory.members[name] = member;
}

/// Returns a member count estimator for each log stream without a member name. Each estimator has processed all events
/// of its stream. It was also given the send times from other logs, so that entries written elsewhere do not inflate
/// its count.
std::map<std::string, MemberCountEstimator> estimateMemberCounts(const ClusterHistory& clusterHistory)
{
    std::map<std::string, MemberCountEstimator> out;
    for (const auto& [name, member] : clusterHistory.members)
        if (member.hasLog && !member.isNamed && member.peerName.empty())
            out[name];
    std::map<std::string, SentTimes> sent; // by member
    for (const auto& event : clusterHistory.events) {
        if (event.kind == HistoryEventKind::Sent)
            sent[event.member][event.target] = event.at;
        const auto stream = out.find(event.member);
        if (stream == out.end())
            continue;
        SentTimes otherSendTimes;
        if (event.kind == HistoryEventKind::EntryReceived)
            for (const auto& [member, times] : sent)
                if (const auto found = times.find(event.target); member != event.member && found != times.end())
                    if (const auto [known, isNew] = otherSendTimes.insert(*found); !isNew && event.entry &&
                        std::chrono::abs(event.entry->at - found->second) <
                            std::chrono::abs(event.entry->at - known->second))
                        known->second = found->second;
        stream->second.addEvent(event, otherSendTimes);
    }
    return out;
}

} // namespace

void splitInterleavedLogs(ClusterHistory& clusterHistory)
{
    for (const auto& [name, estimator] : estimateMemberCounts(clusterHistory))
        if (const auto memberCount = estimator.memberCount(); memberCount > 1)
            splitStream(name, memberCount, clusterHistory);
}

} // namespace halab::explain
