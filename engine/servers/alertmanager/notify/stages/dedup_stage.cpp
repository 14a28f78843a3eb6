#include "alertmanager/notify/stages/dedup_stage.h"

#include "alertmanager/notify/stages/dedup.h"
#include "base/durations.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "host/reason_texts.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <vector>

namespace halab::alertmanager {

namespace {

/// Clocks always differ a little. An entry that is less far ahead is in the past by the next flush.
constexpr Duration clockOffsetTolerance = std::chrono::seconds{1};

/// Why it is sent, as the message itself says it since 0.32.
std::string_view messageReason(std::string_view why, const std::optional<LogEntry>& entry)
{
    if (why == reason::firstNotification || (why == reason::newAlerts && entry && entry->firing.empty()))
        return "first notification";
    if (why == reason::newAlerts)
        return "new alerts added";
    if (why == reason::allResolved)
        return "all alerts resolved";
    if (why == reason::newResolved)
        return "some alerts resolved";
    return why == reason::repeatInterval ? "repeat interval elapsed" : "unknown";
}

/// What another member has told while this one waited for its turn.
std::string doubledText(const LogEntry& entry, const Notification& notification, Time now)
{
    if (entry.origin.empty() || entry.timestamp < notification.flush.now)
        return {};
    return ". " +
        formatText(I18n::tr("%1 already sent the same reminder %2 ago. This node waits for its turn longer than "
                         "repeat_interval, so every reminder is sent twice"),
            {entry.origin, formatHumanDuration(now - entry.timestamp)});
}

} // namespace

LogReceiver logReceiver(const Notification& notification)
{
    return {notification.flush.receiver, notification.integration->type,
        static_cast<std::uint32_t>(notification.integration->index)};
}

std::unique_ptr<StageRun> DedupStage::start(Notification& notification, Alerts alerts, Next next)
{
    const auto now = m_parts.host.clock().now();
    for (const auto& alert : alerts)
        (alert->isResolvedAt(now) ? notification.resolved : notification.firing).push_back(alert->labels.hash());
    const auto setOf = [](std::vector<std::uint64_t> hashes) {
        std::ranges::sort(hashes); // then the set is made in one go
        return std::set<std::uint64_t>(hashes.begin(), hashes.end());
    };
    const auto firing = setOf(notification.firing), resolved = setOf(notification.resolved);

    const auto entry = m_parts.log.query(notification.flush.groupKey, logReceiver(notification));
    std::optional<KnownState> known;
    if (entry)
        known = KnownState{entry->firing, entry->resolved, entry->timestamp};
    const auto verdict = needsUpdate(known, firing, resolved, notification.integration->sendResolved,
        notification.flush.repeatInterval, m_parts.traits.measuresRepeatAtTick ? notification.flush.now : now);
    if (verdict.notify) {
        notification.reason = verdict.reason;
        notification.isEntryAhead = entry && entry->timestamp > now + clockOffsetTolerance;
        notification.explanation = reasonSentence(verdict.reason);
        const auto isHeld = [&](std::uint64_t hash) { return firing.contains(hash) || resolved.contains(hash); };
        if (entry && verdict.reason == std::string_view(reason::newAlerts) && !entry->origin.empty() &&
            !std::ranges::all_of(entry->firing, isHeld))
            notification.peerWithOtherAlerts = entry->origin;
        if (entry && verdict.reason == std::string_view(reason::repeatInterval))
            notification.explanation = formatText(I18n::tr("a reminder, because repeat_interval (%1) has passed"),
                                           {formatDuration(notification.flush.repeatInterval)}) +
                doubledText(*entry, notification, now);
        notification.messageReason = messageReason(verdict.reason, entry);
        if (entry && notification.messageReason != "first notification")
            notification.receiverData = entry->receiverData;
        next(goOn(std::move(alerts)));
    } else if (entry) {
        next(covered(notification, *entry, alerts));
    } else {
        next(endSkipped(reason::nothingToSend,
            I18n::tr("All alerts are resolved, and the receiver was never notified that they were firing."), alerts));
    }
    return nullptr;
}

StageOutcome DedupStage::covered(const Notification& notification, const LogEntry& entry, const Alerts& alerts) const
{
    const auto age = m_parts.host.clock().now() - entry.timestamp;
    const auto left = notification.flush.repeatInterval - age;
    const bool isOwn = entry.origin.empty();
    const auto who = !isOwn ? entry.origin : entry.isLoaded ? I18n::tr("An Alertmanager") : I18n::tr("This node");
    auto text = formatText(notification.firing.empty()
            ? I18n::tr(
                  "%1 dealt with these alerts %2 ago. All of them are still resolved, so there is nothing to send.")
            : I18n::tr("%1 notified the receiver about these alerts %2 ago. The next reminder is due in %3."),
        {who, formatHumanDuration(age), formatHumanDuration(std::max(left, Duration{}))});
    auto outcome = endSkipped(isOwn ? reason::alreadyNotified : reason::deduplicated, std::move(text), alerts);
    outcome.end->age = age;
    outcome.end->peer = entry.origin;
    return outcome;
}

} // namespace halab::alertmanager
