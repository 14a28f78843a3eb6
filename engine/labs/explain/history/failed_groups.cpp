#include "explain/history/failed_groups.h"

#include "explain/history/receiver_routes.h"
#include "explain/send_error.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace halab::explain {

namespace {

using std::chrono::milliseconds;

/// A flush of an alert group, linked to the next flush of that group on the same Alertmanager. All events are stored in
/// one vector sorted by time, so comparing event pointers gives their chronological order.
struct LinkedFlush {
    const HistoryEvent* event = nullptr;
    const HistoryEvent* next = nullptr; ///< The same Alertmanager's next flush of the same alert group, or nullptr.
};
using FlushList = std::vector<const LinkedFlush*>;

bool isAttemptOutcome(const HistoryEvent& event)
{
    return event.kind == HistoryEventKind::Sent || event.kind == HistoryEventKind::AttemptFailed ||
        event.kind == HistoryEventKind::GaveUp;
}

/// Indexes the alert group flushes in a ClusterHistory and the results of their send attempts. Used to find the flush
/// that a logged send failure belongs to.
class FlushIndex {
public:
    explicit FlushIndex(const ClusterHistory& clusterHistory)
    {
        std::map<std::pair<std::string, std::string>, std::size_t> last; // by member and group
        for (const auto& event : clusterHistory.events) {
            if (event.kind == HistoryEventKind::Flushed && !event.target.group.empty()) {
                auto& flushes = m_flushes[event.member];
                const auto [entry, isNew] = last.try_emplace({event.member, event.target.group}, flushes.size());
                if (!isNew)
                    flushes[std::exchange(entry->second, flushes.size())].next = &event;
                flushes.push_back({.event = &event});
            } else if (event.kind == HistoryEventKind::Stopping || event.kind == HistoryEventKind::ConfigLoaded) {
                m_stopTimes[event.member].push_back(event.at);
            } else if (event.kind == HistoryEventKind::Skipped) {
                m_muted[{event.member, event.target.group}].insert(&event);
            } else if (!event.target.group.empty()) {
                addEvent(event);
            }
        }
    }

    void addEvent(const HistoryEvent& event)
    {
        m_routes.addTarget(event.target);
        if (isAttemptOutcome(event))
            m_outcomes[keyOf(event, event.target.group)].insert(&event);
    }

    /// Returns the alert group flushes that may have started the failed send attempt `failure`, newest first.
    FlushList possibleFlushes(const HistoryEvent& failure) const
    {
        static constexpr std::ptrdiff_t flushesMax = 300;
        const auto found = m_flushes.find(failure.member);
        if (found == m_flushes.end())
            return {};
        std::map<Certainty, FlushList> out; // by whether the route of the group leads to the receiver
        std::set<std::string> groups;
        const auto after = std::ranges::lower_bound(found->second, &failure, {}, &LinkedFlush::event);
        const auto begin = std::make_reverse_iterator(after);
        const auto end = begin + std::min(flushesMax, found->second.rend() - begin);
        for (auto flush = begin; flush != end; ++flush) {
            const auto& group = flush->event->target.group;
            if (wasInProgress(*flush, failure) && !isMuted(*flush) && !isRuledOutByOutcome(*flush, failure) &&
                groups.insert(group).second)
                out[m_routes.leadsTo(group, failure.target.receiver)].push_back(&*flush);
        }
        return out[Certainty::Yes].empty() ? out[Certainty::Unknown] : out[Certainty::Yes];
    }

    /// Checks whether `flush` made other delivery attempts through the same integration as `failure`. If `isBefore` is
    /// true, only a failed attempt before `failure` counts. Otherwise any outcome after `failure` counts.
    bool hasOtherAttempts(const LinkedFlush& flush, const HistoryEvent& failure, bool isBefore) const
    {
        return std::ranges::any_of(outcomes(flush, failure), [&](const HistoryEvent* outcome) {
            return isBefore ? outcome->kind == HistoryEventKind::AttemptFailed && outcome < &failure
                            : outcome > &failure;
        });
    }

    /// Returns true if the failed delivery attempt coincides with a shutdown or reload of the sending Alertmanager.
    bool wasInterrupted(const HistoryEvent& failure) const
    {
        static constexpr Duration shutdownGrace = std::chrono::seconds{10};
        const auto found = m_stopTimes.find(failure.member);
        return isCancellation(failure.text) ||
            (found != m_stopTimes.end() && std::ranges::any_of(found->second, [&](Time at) {
                return at <= failure.at + milliseconds{500} && at + shutdownGrace > failure.at;
            }));
    }

private:
    using Key = std::tuple<std::string, std::string, std::string, std::string>;
    static Key keyOf(const HistoryEvent& event, const std::string& group)
    {
        return {event.member, event.target.receiver, event.target.integration, group};
    }

    /// Returns true if the flush could still be running at the time of `failure`. Normally a flush ends before the
    /// group's next flush. A reload is the exception: the cancellation can be logged shortly after the next flush.
    static bool wasInProgress(const LinkedFlush& flush, const HistoryEvent& failure)
    {
        static constexpr Duration loggingDelayMax = std::chrono::seconds{1};
        const bool isCanceled = isCancellation(failure.text);
        return flush.next == nullptr || flush.next > &failure ||
            (isCanceled && flush.next->at + loggingDelayMax > failure.at);
    }

    /// Returns true if all alerts of the flush were muted. A Skipped event without alerts comes from a mute time
    /// interval, which mutes the whole flush.
    bool isMuted(const LinkedFlush& flush) const
    {
        const auto found = m_muted.find({flush.event->member, flush.event->target.group});
        if (found == m_muted.end())
            return false;
        const auto muted = found->second.upper_bound(flush.event);
        return muted != found->second.end() && (flush.next == nullptr || *muted < flush.next) &&
            ((*muted)->alerts.empty() || std::cmp_greater_equal((*muted)->alerts.size(), flush.event->number));
    }

    /// Returns the events that report the results of the delivery attempts of `flush`: sent, attempt failed or gave up.
    /// Includes only attempts through the same integration as `failure`.
    std::vector<const HistoryEvent*> outcomes(const LinkedFlush& flush, const HistoryEvent& failure) const
    {
        const auto found = m_outcomes.find(keyOf(failure, flush.event->target.group));
        if (found == m_outcomes.end())
            return {};
        const auto begin = found->second.upper_bound(flush.event);
        return {begin, flush.next == nullptr ? found->second.end() : found->second.lower_bound(flush.next)};
    }

    /// Returns true if the failed notification `failure` cannot belong to `flush`, judging by how the flush ended. For
    /// example, the flush ended before the failure, or its first attempt succeeded.
    bool isRuledOutByOutcome(const LinkedFlush& flush, const HistoryEvent& failure) const
    {
        return std::ranges::any_of(outcomes(flush, failure), [&](const HistoryEvent* outcome) {
            const bool isRetried = failure.kind == HistoryEventKind::AttemptFailed && outcome > &failure &&
                (outcome->kind != HistoryEventKind::Sent || outcome->number > 1);
            return outcome->kind != HistoryEventKind::AttemptFailed && !isRetried;
        });
    }

    /// The flushes of each Alertmanager in time order, keyed by its name.
    std::map<std::string, std::vector<LinkedFlush>> m_flushes;
    /// The sorted times of each Alertmanager's shutdowns and reloads, keyed by Alertmanager name.
    std::map<std::string, std::vector<Time>> m_stopTimes;
    std::map<Key, std::set<const HistoryEvent*>> m_outcomes;
    /// The events that report a skipped notification, keyed by Alertmanager and group. Used to recognize muted flushes.
    std::map<std::pair<std::string, std::string>, std::set<const HistoryEvent*>> m_muted;
    ReceiverRoutes m_routes;
};

/// Narrows `flushes` to those that match `predicate`. Leaves the list unchanged if no flush matches.
template <class Holds> void preferMatching(FlushList& flushes, Holds predicate)
{
    if (std::ranges::any_of(flushes, predicate))
        std::erase_if(flushes, [&](const LinkedFlush* flush) { return !predicate(flush); });
}

/// Narrows `flushes` down to those that could have timed out at the time of `failure`. Applies two filters, but skips a
/// filter that would leave no flush:
/// - The flush began about ten seconds or more before the failure.
/// - The alert group's next flush follows the failure immediately.
void preferTimedOut(FlushList& flushes, const HistoryEvent& failure)
{
    static constexpr Duration timeoutMin = milliseconds{9500}, nextFlushDelayMax = milliseconds{250};
    preferMatching(flushes, [&](const LinkedFlush* flush) { return flush->event->at + timeoutMin <= failure.at; });
    preferMatching(flushes, [&](const LinkedFlush* flush) {
        return flush->next != nullptr && flush->next->at - failure.at < nextFlushDelayMax;
    });
}

/// Returns the group flushes that most likely triggered the failed notification `failure`. The time of the attempt does
/// not identify one flush, because it is unknown how long the Alertmanager waited for its peers.
FlushList candidateFlushes(const FlushIndex& index, const HistoryEvent& failure)
{
    auto out = index.possibleFlushes(failure);
    const bool isFinal = failure.kind == HistoryEventKind::GaveUp;
    if (!isFinal || failure.number > 1)
        preferMatching(out, [&](const LinkedFlush* flush) { return index.hasOtherAttempts(*flush, failure, isFinal); });
    if (isFinal && failure.text.contains("retry canceled after") && !index.wasInterrupted(failure))
        preferTimedOut(out, failure);
    return out;
}

/// A set of failed notifications whose alert groups are inferred together. Their log lines name no group, so each
/// failure could belong to several flushes. Failures share a batch if they have the same Alertmanager and integration,
/// and have a possible flush in common.
struct FailureBatch {
    std::vector<std::pair<HistoryEvent*, FlushList>> failures;
    std::set<const LinkedFlush*> flushes;

    bool overlaps(const FlushList& others) const
    {
        return std::ranges::any_of(others, [&](const LinkedFlush* flush) { return flushes.contains(flush); });
    }
    void add(HistoryEvent& failure, FlushList failureFlushes)
    {
        flushes.insert(failureFlushes.begin(), failureFlushes.end());
        failures.emplace_back(&failure, std::move(failureFlushes));
    }
    /// Returns true if the batch has at least as many failed notifications as flushes that may have caused them. All
    /// these flushes then count as failed, so it does not matter which failure is assigned to which flush.
    bool haveAllFailed() const
    {
        const auto notificationCount = std::ranges::count_if(failures, [](const auto& entry) {
            return entry.first->kind == HistoryEventKind::GaveUp || entry.first->number <= 1;
        });
        return std::cmp_greater_equal(notificationCount, flushes.size());
    }
};

void assignBatchGroups(const FailureBatch& batch, FlushIndex& index)
{
    auto unassigned = batch.flushes;
    // The later a failure, the fewer flushes it may belong to.
    for (const auto& [failure, flushes] : std::views::reverse(batch.failures)) {
        const auto found =
            std::ranges::find_if(flushes, [&](const LinkedFlush* flush) { return unassigned.contains(flush); });
        const auto* flush = found == flushes.end() ? flushes.front() : *found;
        unassigned.erase(flush);
        failure->target.group = flush->event->target.group;
        index.addEvent(*failure);
    }
}

void markAmbiguous(const FailureBatch& batch)
{
    for (const auto& [failure, flushes] : batch.failures) {
        for (const auto* flush : flushes)
            failure->candidateGroups.push_back(flush->event->target.group);
        std::ranges::sort(failure->candidateGroups);
    }
}

/// Infers the alert group of each failure event of `kind` that lacks a group, in one pass. Each inferred group narrows
/// down the possible groups of other failures. Only the last pass therefore marks failures as ambiguous.
void inferGroupsForKind(ClusterHistory& clusterHistory, FlushIndex& index, HistoryEventKind kind, bool isLastPass)
{
    std::map<std::tuple<std::string, std::string, std::string>, std::vector<FailureBatch>> batches;
    for (auto& event : clusterHistory.events) {
        if (event.kind != kind || !event.target.group.empty())
            continue;
        auto flushes = candidateFlushes(index, event);
        if (flushes.size() == 1) {
            event.target.group = flushes.front()->event->target.group;
            index.addEvent(event);
        } else if (!flushes.empty()) {
            auto& integrationBatches = batches[{event.member, event.target.receiver, event.target.integration}];
            if (integrationBatches.empty() || !integrationBatches.back().overlaps(flushes))
                integrationBatches.emplace_back();
            integrationBatches.back().add(event, std::move(flushes));
        }
    }
    for (const auto& [integration, integrationBatches] : batches)
        for (const auto& batch : integrationBatches)
            if (batch.haveAllFailed())
                assignBatchGroups(batch, index);
            else if (isLastPass)
                markAmbiguous(batch);
}

/// Copies the group from failed attempts to the GaveUp event that follows them. Applies only if all pending attempts of
/// the integration have the same group. This covers Alertmanager 0.28 at info level, which logs no flushes and names
/// the group only for attempts.
void inferGroupsFromAttempts(ClusterHistory& clusterHistory)
{
    std::map<std::tuple<std::string, std::string, std::string>, std::set<std::string>> tried;
    for (auto& event : clusterHistory.events) {
        if (!isAttemptOutcome(event))
            continue;
        auto& groups = tried[{event.member, event.target.receiver, event.target.integration}];
        auto& group = event.target.group;
        const bool wasRetried = event.number > 1 || event.text.contains("retry canceled after");
        if (event.kind == HistoryEventKind::GaveUp && group.empty() && event.candidateGroups.empty() && wasRetried &&
            groups.size() == 1)
            group = *groups.begin();
        if (event.kind != HistoryEventKind::AttemptFailed)
            groups.erase(group);
        else if (!group.empty())
            groups.insert(group);
    }
}

} // namespace

void inferFailedGroups(ClusterHistory& clusterHistory)
{
    FlushIndex index(clusterHistory);
    for (const auto kind : {HistoryEventKind::GaveUp, HistoryEventKind::AttemptFailed})
        for (const bool isLastPass : {false, true})
            inferGroupsForKind(clusterHistory, index, kind, isLastPass);
    inferGroupsFromAttempts(clusterHistory);
}

} // namespace halab::explain
