#include "explain/history/sent_groups.h"

#include "explain/history/receiver_routes.h"
#include "explain/history/time_index.h"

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

namespace {

using std::chrono::milliseconds;

/// An index of the alert group flushes that one Alertmanager has logged so far.
class MemberFlushes {
public:
    void add(const HistoryEvent& event)
    {
        const auto* previous = std::exchange(m_lastFlushByGroup[event.target.group], &event);
        m_allFlushes.push_back(&event);
        if (previous == nullptr || previous->alerts != event.alerts)
            m_changedFlushes.insert(&event);
        for (const auto& alert : event.alerts)
            m_groupsOfAlerts[alert.fingerprint.empty() ? alert.name : alert.fingerprint].insert(event.target.group);
    }

    /// Returns the keys of the alert groups whose flushes contained `alert`, or nullptr if there are none.
    const std::set<std::string>* groupsWith(const AlertRef& alert) const
    {
        for (const auto* key : {&alert.fingerprint, &alert.name})
            if (const auto groups = m_groupsOfAlerts.find(*key); groups != m_groupsOfAlerts.end())
                return &groups->second;
        return nullptr;
    }

    /// Returns the latest flush of any alert group in `groups`, or nullptr. An empty `groups` means all groups. A
    /// recent flush that is still pending (not in `completed`) takes priority. Among nearly simultaneous pending
    /// flushes, prefers a flush whose alerts have changed.
    const HistoryEvent* findLatest(
        const std::set<std::string>& groups, const std::set<const HistoryEvent*>& completed = {}) const
    {
        static constexpr std::ptrdiff_t recentFlushesMax = 50; // usually enough, and faster than looking up many groups
        const auto begin = m_allFlushes.rbegin();
        const auto end = begin + std::min<std::ptrdiff_t>(recentFlushesMax, m_allFlushes.rend() - begin);
        const auto isCandidate = [&](const HistoryEvent* flush) {
            return groups.empty() || groups.contains(flush->target.group);
        };
        const auto isPending = [&](const HistoryEvent* flush) {
            return isCandidate(flush) && !completed.contains(flush);
        };
        if (const auto pending = std::find_if(begin, end, isPending); pending != end)
            return preferChanged(pending, end, isPending);
        if (const auto found = std::find_if(begin, end, isCandidate); found != end)
            return *found;
        const HistoryEvent* out = nullptr;
        for (const auto& group : groups)
            if (const auto flush = m_lastFlushByGroup.find(group);
                flush != m_lastFlushByGroup.end() && (out == nullptr || flush->second->at > out->at))
                out = flush->second;
        return out;
    }

private:
    /// Chooses among nearly simultaneous flushes. Searches up to one second back from `last` for a pending flush whose
    /// alerts have changed. Returns that flush, or `*last` if there is none.
    template <class Iterator, class IsOpen>
    const HistoryEvent* preferChanged(const Iterator& last, const Iterator& end, IsOpen isPending) const
    {
        static constexpr Duration window = std::chrono::seconds{1};
        for (auto flush = last; flush != end && (*last)->at - (*flush)->at < window; ++flush)
            if (m_changedFlushes.contains(*flush) && isPending(*flush))
                return *flush;
        return *last;
    }

    /// This Alertmanager's flush events for all alert groups, sorted by time.
    std::vector<const HistoryEvent*> m_allFlushes;
    std::map<std::string, const HistoryEvent*> m_lastFlushByGroup;
    /// The groups that each alert was flushed in. The key is the alert's fingerprint, or its name if the log has no
    /// fingerprints.
    std::map<std::string, std::set<std::string>> m_groupsOfAlerts;
    /// The flushes that differ from the previous flush of the same alert group, either in their alerts or in those
    /// alerts' states.
    std::set<const HistoryEvent*> m_changedFlushes;
};

/// Tracks which flushes already have a final outcome, such as a sent notification. They are tracked per Alertmanager
/// and integration, because a flush has one outcome for each integration.
class CompletedFlushes {
public:
    const std::set<const HistoryEvent*>& forIntegrationOf(const HistoryEvent& outcome)
    {
        return m_flushes[keyOf(outcome)];
    }
    void markCompleted(const HistoryEvent& outcome, const HistoryEvent* flush)
    {
        if (outcome.kind != HistoryEventKind::AttemptFailed) // a failed attempt is retried
            m_flushes[keyOf(outcome)].insert(flush);
    }

private:
    using Key = std::tuple<std::string, std::string, std::string>;
    static Key keyOf(const HistoryEvent& outcome)
    {
        return {outcome.member, outcome.target.receiver, outcome.target.integration};
    }

    std::map<Key, std::set<const HistoryEvent*>> m_flushes;
};

/// Returns the keys of each receiver's alert groups, by receiver name. Uses the log events that name both a receiver
/// and a group. If a receiver has no such event, picks the groups that were most often flushed just before its
/// notifications.
std::map<std::string, std::set<std::string>> groupsOfReceivers(const ClusterHistory& clusterHistory)
{
    static constexpr Duration window = milliseconds{100};
    std::map<std::string, std::set<std::string>> out;
    std::map<std::string, std::map<std::string, int>> votes;
    std::map<std::string, MemberFlushes> flushes; // by member
    CompletedFlushes completed;
    for (const auto& event : clusterHistory.events) {
        const auto& target = event.target;
        if (event.kind == HistoryEventKind::Flushed && !target.group.empty())
            flushes[event.member].add(event);
        else if (!target.group.empty() && !target.receiver.empty())
            out[target.receiver].insert(target.group);
        else if (const auto* flush = target.receiver.empty()
                     ? nullptr
                     : flushes[event.member].findLatest({}, completed.forIntegrationOf(event));
                 flush != nullptr && event.at - flush->at < window) {
            ++votes[target.receiver][flush->target.group];
            completed.markCompleted(event, flush);
        }
    }
    for (const auto& [receiver, groups] : votes) {
        if (out.contains(receiver))
            continue; // votes may come from unrelated simultaneous flushes
        int votesMax = 0;
        for (const auto& [group, voteCount] : groups)
            votesMax = std::max(votesMax, voteCount);
        for (const auto& [group, voteCount] : groups)
            if (voteCount * 2 > votesMax)
                out[receiver].insert(group);
    }
    return out;
}

/// Uses Alertmanager's routes to narrow down which alert group a logged notification belongs to. The log lines alone
/// are not enough: they reveal a group's receiver only after the group's first notification, and the log may end at
/// that notification.
class CandidateGroups {
public:
    explicit CandidateGroups(const ClusterHistory& clusterHistory)
    {
        ReceiverRoutes routes;
        const auto known = groupsOfReceivers(clusterHistory);
        for (const auto& [receiver, groups] : known)
            for (const auto& group : groups)
                routes.addTarget({.group = group, .receiver = receiver, .integration = {}});
        std::set<std::string> flushed;
        for (const auto& event : clusterHistory.events)
            if (event.kind == HistoryEventKind::Flushed && !event.target.group.empty() &&
                flushed.insert(event.target.group).second)
                for (const auto& [receiver, groups] : known)
                    m_groups[receiver][routes.leadsTo(event.target.group, receiver)].insert(event.target.group);
    }

    /// Returns the alert group flush that probably caused the logged notification `outcome`, or nullptr. First
    /// considers the groups whose route is known to lead to the notification's receiver. If those groups have no
    /// pending flush, tries the groups whose receiver is unknown.
    const HistoryEvent* flushOf(
        const HistoryEvent& outcome, const MemberFlushes& flushes, const std::set<const HistoryEvent*>& completed) const
    {
        const auto receiverGroups = m_groups.find(outcome.target.receiver);
        if (receiverGroups == m_groups.end())
            return flushes.findLatest({}, completed);
        const auto last = [&](Certainty leads) {
            const auto groups = receiverGroups->second.find(leads);
            return groups == receiverGroups->second.end() ? nullptr : flushes.findLatest(groups->second, completed);
        };
        const auto* onKnownRoute = last(Certainty::Yes);
        if (onKnownRoute != nullptr && !completed.contains(onKnownRoute))
            return onKnownRoute;
        const auto* onUnknownRoute = last(Certainty::Unknown);
        return onUnknownRoute != nullptr && !completed.contains(onUnknownRoute) ? onUnknownRoute : onKnownRoute;
    }

private:
    /// The alert groups that a notification could belong to. m_groups[receiver][certainty] is a set of group keys.
    /// `certainty` says whether the routes of these groups lead to the receiver.
    std::map<std::string, std::map<Certainty, std::set<std::string>>> m_groups;
};

} // namespace

void inferSentGroups(ClusterHistory& clusterHistory)
{
    TimeIndex<std::pair<std::string, std::string>, NflogEntry> entries; // by receiver and integration
    for (const auto& event : clusterHistory.events)
        if (event.entry)
            entries.add({event.target.receiver, event.target.integration}, event.entry->at, &*event.entry);
    const CandidateGroups candidates(clusterHistory);
    std::map<std::string, MemberFlushes> flushes; // by member
    // each entry matches one notification, even if two are simultaneous
    std::set<std::pair<std::string, Time>> usedEntries;
    CompletedFlushes completed;
    for (auto& event : clusterHistory.events) {
        if (event.kind == HistoryEventKind::Flushed && !event.target.group.empty())
            flushes[event.member].add(event);
        if ((event.kind != HistoryEventKind::Sent && event.kind != HistoryEventKind::Skipped) ||
            !event.target.group.empty())
            continue;
        const auto* entry = event.kind != HistoryEventKind::Sent
            ? nullptr
            : entries.nearest(
                  {event.target.receiver, event.target.integration}, event.at, [&](const NflogEntry& candidate) {
                      return !usedEntries.contains({candidate.target.group, candidate.at});
                  });
        if (entry != nullptr) {
            event.target.group = entry->target.group;
            usedEntries.emplace(entry->target.group, entry->at);
            completed.markCompleted(
                event, flushes[event.member].findLatest({event.target.group}, completed.forIntegrationOf(event)));
            continue;
        }
        const auto& memberFlushes = flushes[event.member];
        const HistoryEvent* flush = nullptr;
        if (event.alerts.empty())
            flush = candidates.flushOf(event, memberFlushes, completed.forIntegrationOf(event));
        // simultaneous lines are unordered
        else if (const auto* groups = memberFlushes.groupsWith(event.alerts.front()))
            flush = memberFlushes.findLatest(*groups, completed.forIntegrationOf(event));
        event.target.group = flush == nullptr ? std::string() : flush->target.group;
        if (flush != nullptr)
            completed.markCompleted(event, flush);
    }
}

} // namespace halab::explain
