#include "explain/history/correlate.h"

#include "explain/history/failed_groups.h"
#include "explain/history/flushed_states.h"
#include "explain/history/self_join.h"
#include "explain/history/sent_groups.h"
#include "explain/history/time_index.h"
#include "explain/logs/history_event_parser.h"
#include "explain/logs/interleaved_logs.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

namespace halab::explain {

namespace {

using std::chrono::milliseconds;

/// The smallest clock offset between Alertmanagers that is treated as real. Smaller offsets are ignored, because gossip
/// latency could explain them.
constexpr Duration clockOffsetMin = milliseconds{500};

/// Fills in the missing group of each flush from a notification with the same alerts. Alertmanager 0.28 omits the group
/// from the "flushing" line of its JSON logs.
void inferFlushGroups(ClusterHistory& clusterHistory)
{
    std::map<std::vector<AlertRef>, std::string> groups;
    for (const auto& event : clusterHistory.events)
        if (event.kind == HistoryEventKind::Sent && !event.target.group.empty() && !event.alerts.empty())
            groups.emplace(event.alerts, event.target.group);
    for (auto& event : clusterHistory.events)
        if (const auto found = groups.find(event.alerts);
            event.kind == HistoryEventKind::Flushed && event.target.group.empty() && found != groups.end())
            event.target.group = found->second;
}

/// Determines which Alertmanager wrote each notification log entry, by matching the entry's timestamp to a sent
/// notification. A cluster of two has a fallback: an entry that one Alertmanager received by gossip must come from the
/// other.
void inferEntryWriters(ClusterHistory& clusterHistory)
{
    TimeIndex<NotificationTarget, HistoryEvent> sent;
    for (const auto& event : clusterHistory.events)
        if (event.kind == HistoryEventKind::Sent)
            sent.add(event.target, event.at, &event);
    for (auto& event : clusterHistory.events) {
        if (!event.entry || !event.entry->writer.empty())
            continue;
        const auto* sendEvent = sent.nearest(event.entry->target, event.entry->at, [&](const HistoryEvent& candidate) {
            // own entries are not gossiped back
            return event.kind != HistoryEventKind::EntryReceived || candidate.member != event.member;
        });
        if (sendEvent != nullptr)
            event.entry->writer = sendEvent->member;
        if (event.entry->writer.empty() && event.kind == HistoryEventKind::EntryReceived &&
            clusterHistory.members.size() == 2)
            event.entry->writer = event.member == clusterHistory.members.begin()->first
                ? clusterHistory.members.rbegin()->first
                : clusterHistory.members.begin()->first;
    }
}

/// Estimates the clock offsets between members from the timestamps of gossiped entries.
class ClockOffsetEstimator {
public:
    explicit ClockOffsetEstimator(const ClusterHistory& clusterHistory)
    {
        for (const auto& event : clusterHistory.events) {
            if (event.kind == HistoryEventKind::EntryReceived && event.entry && !event.entry->writer.empty() &&
                !isZero(event.entry->at))
                addTransitTime(event.member, event.entry->writer, event.at - event.entry->at);
        }
    }

    /// Estimates how far the clock of the Alertmanager `member` is ahead of the clock of `other`. Returns std::nullopt
    /// if the two exchanged no notification log entries. Only an entry that seems to arrive before it was written
    /// proves an offset. A late arrival proves nothing, because an Alertmanager may have been paused.
    std::optional<Duration> offset(const std::string& member, const std::string& other) const
    {
        const auto inbound = m_minTransitTimes.find({member, other});
        const auto outbound = m_minTransitTimes.find({other, member});
        if (inbound == m_minTransitTimes.end() && outbound == m_minTransitTimes.end())
            return std::nullopt;
        if (inbound != m_minTransitTimes.end() && outbound != m_minTransitTimes.end())
            return zeroIfNegligible(estimateWithin(-outbound->second, inbound->second));
        return inbound != m_minTransitTimes.end() ? zeroIfNegligible(std::min(inbound->second, Duration{}))
                                                  : zeroIfNegligible(-std::min(outbound->second, Duration{}));
    }

private:
    /// Estimates a clock offset that lies between `lower` and `upper`. Returns zero if the range includes zero.
    /// Otherwise returns the midpoint, which assumes equal transit times in both directions. If that would imply a
    /// transit time above one second, returns the bound nearest to zero.
    static Duration estimateWithin(Duration lower, Duration upper)
    {
        static constexpr Duration transitTimeMax = std::chrono::seconds{1};
        if (lower <= Duration{} && upper >= Duration{})
            return {};
        const auto nearest = lower > Duration{} ? lower : upper;
        const auto middle = (lower + upper) / 2;
        return std::chrono::abs(middle - nearest) > transitTimeMax ? nearest : middle;
    }

    static Duration zeroIfNegligible(Duration duration)
    {
        return std::chrono::abs(duration) < clockOffsetMin ? Duration{} : duration;
    }

    void addTransitTime(const std::string& member, const std::string& writer, Duration duration)
    {
        const auto [known, isNew] = m_minTransitTimes.try_emplace({member, writer}, duration);
        if (!isNew)
            known->second = std::min(known->second, duration);
    }

    /// The shortest observed time from writing a notification log entry to receiving it, keyed by recipient and writer.
    /// Each time includes the offset between their two clocks.
    std::map<std::pair<std::string, std::string>, Duration> m_minTransitTimes;
};

void alignClocks(ClusterHistory& clusterHistory)
{
    const ClockOffsetEstimator clocks(clusterHistory);
    std::set<std::string> aligned;
    std::vector<std::string> waiting;
    waiting.reserve(clusterHistory.members.size());
    for (const auto& [name, member] : clusterHistory.members)
        waiting.push_back(name);
    while (!waiting.empty()) {
        // Pick a member whose offset to an already aligned member is known. If there is no such member, the next member
        // keeps its clock.
        auto next = waiting.begin();
        for (auto it = waiting.begin(); it != waiting.end() && !aligned.empty(); ++it) {
            const auto reference =
                std::ranges::find_if(aligned, [&](const auto& other) { return clocks.offset(*it, other).has_value(); });
            if (reference == aligned.end())
                continue;
            clusterHistory.members[*it].clockOffset =
                *clocks.offset(*it, *reference) + clusterHistory.members[*reference].clockOffset;
            next = it;
            break;
        }
        aligned.insert(*next);
        waiting.erase(next);
    }
    for (auto& event : clusterHistory.events) {
        if (event.entry && clusterHistory.members.contains(event.entry->writer)) {
            event.entry->at -= clusterHistory.members[event.entry->writer].clockOffset;
            if (!isZero(event.entry->expires))
                event.entry->expires -= clusterHistory.members[event.entry->writer].clockOffset;
        }
        event.at = event.kind == HistoryEventKind::SnapshotEntry && event.entry
            ? event.entry->at
            : event.at - clusterHistory.members[event.member].clockOffset;
    }
    for (auto& [name, member] : clusterHistory.members) {
        if (member.hasLog) {
            member.from -= member.clockOffset;
            member.until -= member.clockOffset;
        }
    }
    clusterHistory.sort();
}

} // namespace

void correlateEvents(ClusterHistory& clusterHistory)
{
    splitCombinedFailures(clusterHistory.events);
    moveSelfJoinsFirst(clusterHistory.events);
    inferSentGroups(clusterHistory);
    inferFlushGroups(clusterHistory);
    inferFlushedAlerts(clusterHistory);
    inferFailedGroups(clusterHistory);
    splitInterleavedLogs(clusterHistory);
    inferEntryWriters(clusterHistory);
    alignClocks(clusterHistory);
}

} // namespace halab::explain
