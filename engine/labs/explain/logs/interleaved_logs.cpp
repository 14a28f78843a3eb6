#include "explain/logs/interleaved_logs.h"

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

/// The maximum number of Alertmanagers that are assumed to share one merged log. Their number is estimated from
/// simultaneous flush lines. A larger burst of such lines must have another cause, and is ignored.
constexpr std::size_t streamMembersMax = 9;
/// Two flushes of one alert group within this time are attributed to different Alertmanagers. A single Alertmanager
/// waits group_interval between flushes.
constexpr Duration flushRoundWindow = milliseconds{900};
/// The maximum time between sending a notification and writing its notification log entry. An entry with a larger time
/// difference is assumed to come from another Alertmanager.
constexpr Duration ownEntryDelayMax = milliseconds{50};
/// A notification must be delayed by more than this to indicate that its Alertmanager waited for peers.
constexpr Duration peerWaitMin = milliseconds{300};

using SentTimes = std::map<NotificationTarget, Time>;

/// Returns the absolute time difference between a notification log entry and the last notification for the same group
/// and integration, looked up in `sent`. Returns Duration::max() if either is missing.
Duration distanceToSend(const HistoryEvent& entry, const SentTimes& sent)
{
    const auto found = sent.find(entry.target);
    return found == sent.end() || !entry.entry ? Duration::max() : std::chrono::abs(entry.entry->at - found->second);
}

/// Estimates how many Alertmanagers wrote the lines of one log. The evidence is event patterns that a single
/// Alertmanager cannot produce.
class MemberCountEstimator {
public:
    /// Adds the next event of the log being analyzed. `otherSendTimes` says when Alertmanagers in other logs sent a
    /// notification for the same group and integration.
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

    /// Estimates how many Alertmanagers wrote the log, by counting nearly simultaneous flushes of the same alert group.
    /// Each burst of flushes gives one estimate, and the most common estimate is returned. A burst's flush count is
    /// divided by the group's number of receivers, because routes with equal matchers share a group key.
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
    /// The flush rounds of each alert group. A round is a series of flushes that were logged at nearly the same time.
    std::map<std::string, std::vector<FlushRound>> m_rounds;
    /// The receivers seen for each alert group, keyed by group key.
    std::map<std::string, std::set<std::string>> m_receivers;
    /// How often each notification log entry was received by gossip, keyed by the entry's target and timestamp.
    std::map<std::pair<NotificationTarget, Time>, std::size_t> m_entryCounts;
    std::size_t m_countFromEntries = 1;
};

/// Decides which Alertmanager wrote each event of one alert group, when several Alertmanagers share a log. After all
/// events are added, assignMembers() determines the Alertmanagers' cluster positions.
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

    /// Guesses which Alertmanager received the gossiped notification log entry in `event`, and assigns the event to
    /// that Alertmanager. Picks the first one that has neither written nor already received the entry.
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

    /// Sets the Alertmanager name and cluster position of every event. The Alertmanagers get `names` in order of their
    /// wait before notifying, shortest first. If several notify without waiting, they evidently do not see each other,
    /// so each gets position 0.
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
        SentTimes sendTimes; ///< When this Alertmanager sent to each notification target since its last flush.
        Duration shortestWait = Duration::max(); ///< the shortest time from a flush to its notification
        std::vector<HistoryEvent*> events;
    };

    static Time attemptStart(const HistoryEvent& event) { return event.at - event.duration.value_or(Duration{}); }

    /// Guesses which Alertmanager made the send attempt `event`, in a log that mixes several Alertmanagers. Picks the
    /// one that flushed most recently before the attempt. Skips Alertmanagers that have already sent to the same target
    /// since their flush. Falls back to the first entry of m_slots.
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
    /// True once the log has shown two Alertmanagers flushing this alert group at almost the same time.
    bool m_flushTogether = false;
    /// How often each notification log entry was received by gossip, keyed by the entry's target and timestamp.
    std::map<std::pair<NotificationTarget, Time>, std::size_t> m_entryCounts;
};

/// Guesses which Alertmanager logged each received alert, when several Alertmanagers share one log. Every Alertmanager
/// receives every alert, so the lines about one alert are assigned to the Alertmanagers in rotation.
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

/// Returns estimators for how many Alertmanagers wrote to each log, keyed by log name. Covers only logs that do not
/// identify their Alertmanager. Each estimator has already processed its log's events. It also knows the send times
/// from other logs, so that notification log entries written elsewhere do not inflate its count.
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
