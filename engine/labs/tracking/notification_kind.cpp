#include "tracking/notification_kind.h"

#include "base/i18n.h"

namespace halab::tracking {

std::string notificationKindText(NotificationKind kind)
{
    switch (kind) {
    case NotificationKind::Firing:
        return I18n::tr("firing");
    case NotificationKind::Resolved:
        return I18n::tr("resolved");
    case NotificationKind::Reminder:
        return I18n::tr("reminder");
    case NotificationKind::Heartbeat:
        return I18n::tr("heartbeat");
    case NotificationKind::Duplicate:
        return I18n::tr("duplicate");
    case NotificationKind::Outdated:
        return I18n::tr("out of date");
    case NotificationKind::FalseResolved:
        return I18n::tr("false “resolved”");
    case NotificationKind::Failed:
        break;
    }
    return I18n::tr("failed");
}

bool isUnwanted(NotificationKind kind)
{
    using enum NotificationKind;
    return kind == Duplicate || kind == Outdated || kind == FalseResolved;
}

NotificationKind classify(const NotificationFacts& facts)
{
    using enum NotificationKind;
    if (facts.isOvertaken)
        return Outdated;
    if (facts.saysResolved && facts.isAlertStillActive)
        return FalseResolved;
    // In a split cluster, every Alertmanager sends reminders. A reminder counts as a duplicate if it closely follows a
    // peer's notification.
    const bool followsPeer =
        !facts.senderKnewPrevious && facts.sinceSameSender && facts.sincePrevious * 2 < *facts.sinceSameSender;
    constexpr Duration deliveryJitter = std::chrono::seconds{1};
    const bool isReminder = (facts.senderSaysReminder && !followsPeer) ||
        (facts.repeatInterval && facts.sincePrevious >= *facts.repeatInterval - deliveryJitter);
    if (facts.repeatsPrevious && !isReminder)
        return Duplicate;
    if (facts.saysResolved)
        return Resolved;
    if (facts.isHeartbeat)
        return Heartbeat;
    return isReminder ? Reminder : Firing;
}

} // namespace halab::tracking
