#include "explain/diagnoses/interrupted.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/diagnoses/peer_wait.h"
#include "explain/formatting.h"
#include "explain/send_error.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

namespace halab::explain {

namespace {

/// Returns the notification that delivered the alerts of `flush` in its place, or nullptr. Only the first notification
/// after `flush` is considered. It must have the same alerts, and its own flush must be within flushRoundMax of
/// `flush`. Also returns nullptr if the last notification before `flush` already had these alerts.
const SentNotification* findReplacementNotification(const GroupHistory& history, const HistoryEvent& flush)
{
    const auto& notifications = history.notifications;
    const auto next = std::ranges::upper_bound(notifications, flush.at, {}, &SentNotification::at);
    auto alerts = flush.alerts;
    std::ranges::sort(alerts);
    const bool wasAlreadyNotified = next != notifications.begin() && std::prev(next)->alerts == alerts;
    const bool isSame = next != notifications.end() && next->flushedAt && next->alerts == alerts &&
        std::chrono::abs(*next->flushedAt - flush.at) < flushRoundMax;
    return isSame && !wasAlreadyNotified ? &*next : nullptr;
}

} // namespace

std::string describeInterruption(const ClusterHistory& clusterHistory, const HistoryEvent& gaveUp)
{
    static constexpr Duration before = std::chrono::seconds{10}, after = std::chrono::seconds{1};
    if (!isCancellation(gaveUp.text))
        return {};
    const auto begin = std::ranges::lower_bound(clusterHistory.events, gaveUp.at - before, {}, &HistoryEvent::at);
    const auto end = std::ranges::upper_bound(clusterHistory.events, gaveUp.at + after, {}, &HistoryEvent::at);
    const auto has = [&](HistoryEventKind kind) {
        return std::any_of(
            begin, end, [&](const HistoryEvent& event) { return event.kind == kind && event.member == gaveUp.member; });
    };
    return formatText(has(HistoryEventKind::Stopping) ? I18n::tr("%1 was stopped before the answer came")
            : has(HistoryEventKind::ConfigLoaded)     ? I18n::tr("%1 reloaded its configuration before the answer came")
                                                      : I18n::tr("%1 was stopped or reloaded before the answer came"),
        {gaveUp.member});
}

std::vector<SendOutcome> findInterruptedSends(
    const ClusterHistory& clusterHistory, const ClusterTimeline& cluster, const GroupHistory& history)
{
    std::vector<SendOutcome> out;
    // Only the Alertmanager at cluster position 0 is certain to have started sending after a flush without an outcome.
    const auto addIfInterrupted = [&](const HistoryEvent& flush, bool hasRestarted) {
        const auto member = clusterHistory.members.find(flush.member);
        const auto* next = findReplacementNotification(history, flush);
        const bool isFromLog = flush.source.traceEventId == 0 && member != clusterHistory.members.end();
        if (!isFromLog || next == nullptr || cluster.position(flush.member, flush.at) != 0)
            return;
        if (!hasRestarted && next->at <= member->second.until) // the log continues and would show an attempt
            return;
        out.push_back({.member = flush.member,
            .at = flush.at,
            .attempts = 1,
            .unansweredAttempts = 1,
            .interruption = hasRestarted
                ? formatText(I18n::tr("%1 flushed the group, and crashed or was killed before the answer came"),
                      {flush.member})
                : formatText(I18n::tr("the log of %1 ends %2 after it flushed the group"),
                      {flush.member, formatHumanDuration(member->second.until - flush.at)})});
    };

    std::map<std::string, const HistoryEvent*> pendingFlushes; // by member: the last flush without a known outcome
    for (const auto* event : history.events) {
        auto& flush = pendingFlushes[event->member];
        if (flush != nullptr && cluster.wasStarted(event->member, flush->at, event->at))
            addIfInterrupted(*std::exchange(flush, nullptr), true);
        if (event->kind == HistoryEventKind::Flushed)
            flush = event;
        else if (endsFlush(*event))
            flush = nullptr;
    }
    for (const auto& [member, flush] : pendingFlushes)
        if (flush != nullptr)
            addIfInterrupted(*flush, cluster.wasStarted(member, flush->at, Time::max()));
    return out;
}

} // namespace halab::explain
