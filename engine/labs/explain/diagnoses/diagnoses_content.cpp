// Diagnoses repeats by their content: updates, reminders, and alerts that were spread over the members.
// The reason that the sender recorded is trusted only if the
// sender knew of the previous notification. In a split cluster, even a duplicate has a reason that is valid for its own
// half.

#include "base/durations.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/diagnoses/contents.h"
#include "explain/diagnoses/diagnoses.h"
#include "explain/diagnoses/peer_wait.h"
#include "explain/formatting.h"
#include "host/vocabulary.h"
#include "tracking/notification_kind.h"

#include <algorithm>
#include <cassert>
#include <chrono>
#include <iterator>

namespace halab::explain::diagnoses {

namespace {

/// Counts the elements of `current` that are not in `previous`. Both must be sorted.
std::size_t countAdded(const std::vector<std::string>& current, const std::vector<std::string>& previous)
{
    assert(std::ranges::is_sorted(current) && std::ranges::is_sorted(previous));
    std::vector<std::string> out;
    std::ranges::set_difference(current, previous, std::back_inserter(out));
    return out.size();
}

Diagnosis expectedDiagnosis(const RepeatedNotification& repeat, const std::string& description)
{
    return {.applies = Certainty::Yes, .summary = notificationSubject(repeat) + " " + description, .isExpected = true};
}

std::string allResolvedText() { return I18n::tr("says that all alerts of the group are resolved."); }
std::string firingAgainText(std::size_t alerts)
{
    return formatText(I18n::tr("reports %1 firing again after “resolved”."), {formatCount(alerts, "alert")});
}

/// Describes the newly firing or newly resolved alerts in the notification `current`, compared with `previous`. Returns
/// an empty string if there are none.
std::string describeContentChange(const NotificationContent& previous, const NotificationContent& current)
{
    const auto firing = countAdded(current.firing, previous.firing);
    const auto resolved = countAdded(current.resolved, previous.resolved);
    if (firing > 0)
        return current.firing.size() - countAdded(current.firing, previous.resolved) == firing
            ? firingAgainText(firing)
            : formatText(I18n::tr("reports %1 in the group."), {formatCount(firing, "more alert")});
    if (resolved == 0)
        return {};
    return current.firing.empty() ? allResolvedText()
                                  : formatText(I18n::tr("reports that some alerts of the group are resolved: %1."),
                                        {formatCount(resolved, "alert")});
}

/// Describes how the firing or resolved status changed between the two notifications in `repeat`. Used if their alerts
/// are not fully known. Returns an empty string if no change is found.
std::string describeStatusChange(const RepeatedNotification& repeat)
{
    const auto& previous = repeat.previous;
    const auto& current = repeat.current;
    if (const auto alerts = alertsFiringAgain(repeat); !alerts.empty())
        return firingAgainText(alerts.size());
    if (!previous.isAllResolved || !current.isAllResolved || previous.isAllResolved == current.isAllResolved)
        return {};
    return *current.isAllResolved ? allResolvedText() : I18n::tr("reports new alerts in the group.");
}

std::string describeChangeFromReason(const std::string& senderReason)
{
    if (senderReason == reason::allResolved)
        return allResolvedText();
    if (senderReason == reason::newResolved)
        return I18n::tr("says that some alerts of the group are resolved.");
    return senderReason == reason::newAlerts ? I18n::tr("reports new alerts in the group.") : std::string();
}

/// Adds why a harmless notification surprises people, and the setting that helps. Labs teach this themselves.
void addHarmlessRepeatAdvice(const RepeatedNotification& repeat, const NotificationContent& previous,
    const NotificationContent& current, Diagnosis& diagnosis)
{
    constexpr Duration resolvedResendTime = std::chrono::minutes{15};
    if (repeat.current.source.traceEventId != 0 || repeat.current.at - repeat.previous.at > resolvedResendTime)
        return;
    if (countAdded(current.firing, previous.resolved) < current.firing.size()) {
        diagnosis.details = I18n::tr("The alert flaps: it ends, and soon fires again. repeat_interval does not limit "
                                     "notifications about such changes.");
        diagnosis.advice = I18n::tr("Add keep_firing_for to the rule, or use a longer group_interval.");
    } else if (countAdded(current.resolved, previous.resolved) < current.resolved.size()) {
        diagnosis.details = I18n::tr("An alert is listed as resolved a second time, because Prometheus resends ended "
                                     "alerts for 15 minutes. repeat_interval does not limit this.");
        diagnosis.advice = I18n::tr("Add labels to group_by, so that other alerts do not notify together with it.");
    }
}

bool hasInferredStates(const SentNotification& notification)
{
    return notification.flush != nullptr && notification.flush->areAlertsInferred;
}

/// Returns true if `sent` has a firing alert that the sender of `other` had not received by the time of the repeat.
bool hasAlertUnknownTo(const RepeatedNotification& repeat, const SentNotification& sent, const SentNotification& other)
{
    return std::ranges::any_of(sent.alerts, [&](const AlertRef& alert) {
        const auto later = repeat.receivedAlerts.updatesAfter(*other.flush, alert);
        return alert.isFiring && !alert.fingerprint.empty() &&
            !std::ranges::contains(other.alerts, alert.fingerprint, &AlertRef::fingerprint) &&
            repeat.receivedAlerts.updatesBefore(*other.flush, alert).empty() &&
            (later.empty() || later.front()->at > repeat.current.at);
    });
}

Duration sinceSameSender(const RepeatedNotification& repeat)
{
    const auto& current = repeat.current;
    const auto* candidate = &current;
    while (candidate != repeat.history.notifications.data() &&
        (candidate == &current || candidate->member != current.member || candidate->senderError))
        --candidate;
    return current.deliveryTime() - candidate->deliveryTime();
}

} // namespace

Diagnosis checkAlertsSpread(const RepeatedNotification& repeat)
{
    const SentNotification &previous = repeat.previous, &current = repeat.current;
    // A lab shows who sends alerts to whom, so only logs need this conclusion.
    if (current.source.traceEventId != 0 || previous.member == current.member || previous.flush == nullptr ||
        current.flush == nullptr || !hasAlertUnknownTo(repeat, previous, current) ||
        !hasAlertUnknownTo(repeat, current, previous))
        return ruledOut();
    return {.applies = Certainty::Yes,
        .summary = formatText(I18n::tr("%1 came because %2 and %3 had received different alerts of the group."),
            {notificationSubject(repeat), previous.member, current.member}),
        .details = I18n::tr(
            "Alertmanagers do not share alerts. Each misses its own alerts in the other's log entry, so it notifies "
            "again at every group_interval. A load balancer in front of them spreads alerts like this."),
        .advice = I18n::tr("List every Alertmanager in each Prometheus, without a load balancer.")};
}

Diagnosis checkContentChanged(const RepeatedNotification& repeat)
{
    const auto [previous, current] = contentsOf(repeat);
    const bool areKnown = !previous.isEmpty() && !current.isEmpty();
    auto description = areKnown ? describeContentChange(previous, current) : describeStatusChange(repeat);
    // Fall back to the sender's reason. With send_resolved off, alerts can end and fire again unseen, so identical
    // content may still be new.
    if (description.empty() && (!areKnown || repeat.previous.isAllResolved != true) && senderHadPreviousEntry(repeat))
        description = describeChangeFromReason(repeat.current.reason);
    if (!description.empty()) {
        Diagnosis out = expectedDiagnosis(repeat, description);
        addHarmlessRepeatAdvice(repeat, previous, current, out);
        return out;
    }
    if (!(repeat.previous.entry && repeat.current.entry) &&
        (hasInferredStates(repeat.previous) || hasInferredStates(repeat.current)))
        return inconclusive(I18n::tr("whether an alert was resolved in one of them: this release does not log that"));
    if (!areKnown)
        return inconclusive(I18n::tr("whether both notifications say the same"));
    return ruledOut(previous == current ? formatText(I18n::tr("Both notifications say the same: %1"),
                                              {formatCount(current.firing.size() + current.resolved.size(), "alert")})
                                        : I18n::tr("The later notification has nothing new"));
}

Diagnosis checkReminder(const RepeatedNotification& repeat)
{
    const auto& current = repeat.current;
    const auto gap = current.deliveryTime() - repeat.previous.deliveryTime();
    const auto interval = repeat.history.repeatInterval;
    const bool knewPrevious = senderHadPreviousEntry(repeat);
    // Infer the reason of an unconfirmed notification, which has none recorded. If the sender knowingly repeats the
    // same content, the notification must be a reminder.
    const bool isRepeated = current.logCheckedAt && current.reason.empty() && knewPrevious &&
        current.isAllResolved == false && !current.alerts.empty() && current.alerts == repeat.previous.alerts;
    const tracking::NotificationKind classified = tracking::classify({.repeatsPrevious = true,
        .senderSaysReminder = current.reason == reason::repeatInterval || isRepeated,
        .senderKnewPrevious = knewPrevious,
        .sincePrevious = gap,
        .sinceSameSender = sinceSameSender(repeat),
        .repeatInterval = interval});
    if (classified == tracking::NotificationKind::Reminder) {
        return expectedDiagnosis(repeat,
            formatText(I18n::tr("is a reminder: the alerts were still firing after repeat_interval%1."),
                {(interval ? ", " + formatDuration(*interval) : std::string())}));
    }
    if (interval)
        return ruledOut(formatText(I18n::tr("Not a reminder: repeat_interval is %1"), {formatDuration(*interval)}));
    if (current.logCheckedAt) // a trace would have shown a reminder
        return ruledOut();
    static constexpr Duration plausibleIntervalMin = std::chrono::seconds{30};
    return gap < plausibleIntervalMin
        ? ruledOut(
              formatText(I18n::tr("Not a reminder: the second came %1 after the first"), {formatHumanDuration(gap)}))
        : inconclusive(I18n::tr("whether repeat_interval had passed"));
}

} // namespace halab::explain::diagnoses
