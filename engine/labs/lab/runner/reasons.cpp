#include "lab/runner/reasons.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/history/trace.h"
#include "host/vocabulary.h"
#include "lab/predicates/notification.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace {

/// Returns the notifications that the given checks counted, in chronological order. Each Judge evaluates one check.
/// Returns an empty list if any check is not about notifications.
std::vector<const Event*> countedNotifications(const std::vector<const Judge*>& judges, Evidence& evidence)
{
    std::vector<const Event*> out;
    for (const auto* judge : judges) {
        const auto* predicate = dynamic_cast<const NotificationPredicate*>(judge->check().predicate.get());
        if (!predicate)
            return {};
        const auto notifications =
            predicate->matchingEvents({.since = judge->anchor().event, .notBefore = zeroTime}, evidence);
        out.insert(out.end(), notifications.begin(),
            notifications.begin() + std::min<std::ptrdiff_t>(judge->counted(), std::ssize(notifications)));
    }
    std::ranges::sort(out, {}, &Event::id);
    return out;
}

/// Returns true if `event` is on the sender of the notification `arrival` and concerns the same group.
bool isSameSenderAndGroup(const Event& event, const Event& arrival)
{
    return event.node == field::from(arrival) && field::group(event) == field::group(arrival);
}

/// Returns the peer wait that preceded the notification `arrival`, or nullptr if its sender did not wait.
const Event* findPeerWaitBefore(const Event& arrival, const EventLog& events)
{
    const auto isBefore = [&](const Event& event) {
        return event.id < arrival.id && isSameSenderAndGroup(event, arrival);
    };
    const auto* flush = events.last(kind::groupFlush, isBefore);
    const auto* wait = events.last(kind::notifyWait, isBefore);
    return flush && wait && wait->id > flush->id ? wait : nullptr;
}

std::string explainDuplicate(const Event& duplicate, const EventLog& events)
{
    static constexpr std::array<std::string_view, 5> missedEntryCauses{
        "not-connected", "udp-blocked", "gossip-lost", "short-turn", "slept"};
    std::vector<Event> trace;
    for (const std::string_view kind : explain::traceKinds())
        trace.append_range(events.of(kind));
    std::ranges::sort(trace, {}, &Event::id);
    const auto sender = field::from(duplicate);
    const auto cause = explain::findNotificationCause(trace, sender, duplicate.at,
        [&](const explain::NotificationTarget& target) { return target.group == field::group(duplicate); });
    if (!cause || !std::ranges::contains(missedEntryCauses, cause->name))
        return {};
    const auto text = formatText(I18n::tr("%1 found no entry from %2 in its notification log, so it notified, too."),
        {sender, cause->previousSender});
    return cause->brief.empty() ? text : text + " " + cause->brief;
}

std::string explainSingleNotification(const Event& notification, const EventLog& events)
{
    const auto* deduplication = events.first(kind::decision, notification.id, [&](const Event& event) {
        return event.reason == reason::deduplicated && event.node != field::from(notification) &&
            field::group(event) == field::group(notification);
    });
    return deduplication ? formatText(I18n::tr("%1 found this notification in its notification log, so it sent none."),
                               {deduplication->node})
                         : std::string();
}

std::string explainNotificationGap(const Event& first, const Event& duplicate, const EventLog& events)
{
    const auto* wait = findPeerWaitBefore(duplicate, events);
    if (!wait || findPeerWaitBefore(first, events))
        return {};
    return formatText(I18n::tr("%1 sent at once, and %2 first waited %3 for its turn."),
        {field::from(first), wait->node, formatHumanDuration(field::wait(*wait))});
}

std::string explainFromTrace(
    PredictionOutcome::Kind truth, const std::vector<const Event*>& notifications, const EventLog& events)
{
    if (truth == PredictionOutcome::Kind::Count && notifications.size() == 1)
        return explainSingleNotification(*notifications.front(), events);
    if (truth == PredictionOutcome::Kind::Count && notifications.size() == 2)
        return explainDuplicate(*notifications.back(), events);
    if (truth == PredictionOutcome::Kind::Interval && notifications.size() == 2)
        return explainNotificationGap(*notifications.front(), *notifications.back(), events);
    return {};
}

} // namespace

std::string explainPredictionOutcome(
    PredictionOutcome::Kind truth, const std::vector<const Judge*>& judges, Evidence& evidence)
{
    // The real programs do not report their peer waits or all gossip, so a missing event proves nothing there.
    auto explanation = evidence.tells(kind::notifyWait)
        ? explainFromTrace(truth, countedNotifications(judges, evidence), evidence.events())
        : std::string();
    if (!explanation.empty())
        return explanation;
    std::string out;
    for (const auto* judge : judges) {
        if (judge->verdict() == ExerciseVerdict::Pass && !judge->text().empty())
            out += (out.empty() ? "" : " ") + judge->text();
    }
    return out;
}

} // namespace halab::lab
