#include "tracking/delivery_tracker.h"

#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::tracking {

namespace {

constexpr std::size_t receivedAlertsMax = 500, inFlightAttemptsMax = 5000;

std::string groupReceiverKey(const Event& event) { return field::group(event) + "\n" + field::receiver(event); }

/// Removes the regex escaping of a receiver name in a notification: web\.hook becomes web.hook.
std::string unescapeReceiverName(std::string_view name)
{
    std::string out;
    for (std::size_t i = 0; i < name.size(); ++i)
        out += name[i] == '\\' && i + 1 < name.size() ? name[++i] : name[i];
    return out;
}

/// Returns true for the kinds of events in Alertmanager's notification pipeline: group creation, flush, peer wait,
/// sending and its result, and the decision whether to notify.
bool isPipelineEvent(std::string_view kind)
{
    static constexpr std::array<std::string_view, 8> kinds{kind::groupCreated, kind::groupFlush, kind::notifyWait,
        kind::notificationSend, kind::notificationRequest, kind::notificationSent, kind::notificationFailed,
        kind::decision};
    return std::ranges::contains(kinds, kind);
}

/// Returns true if `event` means that the notification log was written to disk. Alertmanager does that at each
/// maintenance and when it is stopped.
bool savesNotificationLog(const Event& event)
{
    return event.kind == kind::nodeStopped ||
        (event.kind == kind::log && event.fieldText("component") == "nflog" &&
            event.fieldText("msg") == "Maintenance done");
}

template <class T> void pushBounded(std::deque<T>& queue, T item, std::size_t sizeMax)
{
    queue.push_back(std::move(item));
    if (queue.size() > sizeMax)
        queue.pop_front();
}

/// Returns the item of the event's group and receiver, which is added if it is new. `lastEventOf` gives an item's age.
template <class Item>
Item& findOrAddItem(std::map<std::string, Item>& items, const Event& event, EventId Item::*lastEventOf)
{
    const auto key = groupReceiverKey(event);
    if (items.size() >= DeliveryTracker::retainedGroupsMax && !items.contains(key)) {
        std::vector<EventId> ids;
        ids.reserve(items.size());
        for (const auto& [name, item] : items)
            ids.push_back(item.*lastEventOf);
        std::ranges::sort(ids);
        std::erase_if(items, [&](const auto& entry) { return entry.second.*lastEventOf <= ids[ids.size() / 2]; });
    }
    return items[key];
}

void beginFlush(GroupDeliveryState& group, const Event& event)
{
    if (std::ranges::any_of(group.deliveries, [](const auto& entry) { return entry.second.decision.has_value(); })) {
        auto ended = group;
        ended.previous.reset();
        group.previous = std::make_shared<const GroupDeliveryState>(std::move(ended));
    }
    group.flush = event;
    group.deliveries.clear();
}

/// Adds `event` to the pending delivery attempt, or starts a new attempt, and returns that attempt. Returns nullptr if
/// `event` reports an outcome but no attempt is pending.
AttemptPtr recordAttemptEvent(MemberDeliveryState& member, IntegrationDelivery& delivery, const Event& event)
{
    const bool isRequest = event.kind == kind::notificationRequest;
    auto& attempts = delivery.attempts;
    const bool isPending = !attempts.empty() && !attempts.back()->outcome && !(isRequest && attempts.back()->request);
    if (event.kind == kind::notificationSend || (isRequest && !isPending))
        pushBounded(attempts, std::make_shared<DeliveryAttempt>(DeliveryAttempt{.begin = event}),
            DeliveryTracker::retainedAttemptsMax);
    else if (!isPending)
        return nullptr;
    const auto& attempt = attempts.back();
    if (isRequest) {
        attempt->request = event;
        pushBounded(member.requests, AttemptPtr(attempt), DeliveryTracker::retainedAttemptsMax);
    } else if (event.kind != kind::notificationSend) {
        attempt->outcome = event;
    }
    return attempt;
}

} // namespace

bool DeliveryAttempt::isFailed() const { return outcome && outcome->kind == kind::notificationFailed; }

const Event* MemberDeliveryState::peerEntry(const GroupDeliveryState& group) const
{
    const auto entry = notificationLog.find(group.group + "\n" + group.receiver);
    return entry != notificationLog.end() && entry->second.kind == kind::nflogMerged ? &entry->second : nullptr;
}

void DeliveryTracker::clear()
{
    m_members.clear();
    m_receivedAlerts.clear();
    m_inFlight.clear();
}

const MemberDeliveryState* DeliveryTracker::member(const std::string& name) const
{
    const auto found = m_members.find(name);
    return found == m_members.end() ? nullptr : &found->second;
}

DeliveryTracker::EventContext DeliveryTracker::onEvent(const Event& event)
{
    if (isPipelineEvent(event.kind))
        return onGroupEvent(event);
    if (event.kind == kind::notificationReceived)
        return onNotificationReceived(event);
    if (event.kind == kind::alertReceived)
        pushBounded(m_receivedAlerts, event, receivedAlertsMax);
    else
        onMemberEvent(event);
    return {};
}

void DeliveryTracker::onMemberEvent(const Event& event)
{
    if (event.kind == kind::nodeStarted) {
        auto saved = std::move(m_members[event.node].savedNotificationLog); // all other state is lost
        m_members[event.node] = {};
        m_members[event.node].notificationLog = m_members[event.node].savedNotificationLog = std::move(saved);
    } else if (savesNotificationLog(event)) {
        m_members[event.node].savedNotificationLog = m_members[event.node].notificationLog;
    } else if (event.kind == kind::nodeKilled) {
        m_members[event.node].notificationLog = m_members[event.node].savedNotificationLog;
    } else if (event.kind == kind::nodeWiped) {
        m_members[event.node].notificationLog.clear();
        m_members[event.node].savedNotificationLog.clear();
    } else if (event.kind == kind::clusterSettled) {
        m_members[event.node].settled = event;
    } else if (event.kind == kind::nflogLogged || event.kind == kind::nflogMerged) {
        findOrAddItem(m_members[event.node].notificationLog, event, &Event::id) = event;
        if (!field::isUnsaved(event))
            findOrAddItem(m_members[event.node].savedNotificationLog, event, &Event::id) = event;
    }
}

/// Returns the alert.received event that caused `event`, or the node's latest one if no cause is recorded. May return
/// nullptr.
const Event* DeliveryTracker::findTriggeringAlert(const Event& event) const
{
    if (event.cause == 0) {
        const auto latest =
            std::ranges::find(m_receivedAlerts.rbegin(), m_receivedAlerts.rend(), event.node, &Event::node);
        return latest == m_receivedAlerts.rend() ? nullptr : &*latest;
    }
    const auto cause = std::ranges::lower_bound(m_receivedAlerts, event.cause, {}, &Event::id);
    return cause != m_receivedAlerts.end() && cause->id == event.cause && cause->node == event.node ? &*cause : nullptr;
}

DeliveryTracker::EventContext DeliveryTracker::onGroupEvent(const Event& event)
{
    auto& member = m_members[event.node];
    auto& group = findOrAddItem(member.groups, event, &GroupDeliveryState::lastEvent);
    group.lastEvent = event.id;
    group.group = field::group(event);
    group.receiver = field::receiver(event);
    if (event.kind == kind::groupCreated || event.kind == kind::groupFlush) {
        if (const auto* received = findTriggeringAlert(event))
            group.triggeringAlert = *received;
        if (event.kind == kind::groupCreated)
            group.created = event;
        else
            beginFlush(group, event);
        return {.group = &group};
    }
    auto& delivery = group.deliveries[field::integration(event)];
    EventContext out{.group = &group, .delivery = &delivery};
    if (event.kind == kind::notifyWait)
        delivery.wait = event;
    else if (event.kind == kind::decision)
        delivery.decision = event;
    else
        out.attempt = recordAttemptEvent(member, delivery, event);
    if (event.kind == kind::notificationSend)
        m_inFlight[event.id] = delivery.attempts.back();
    if (m_inFlight.size() > inFlightAttemptsMax)
        m_inFlight.erase(m_inFlight.begin());
    return out;
}

/// Matches an arriving notification to its delivery attempt through `event.cause`. Events from real programs have no
/// cause, so their attempt is found by sender and group.
DeliveryTracker::EventContext DeliveryTracker::onNotificationReceived(const Event& event)
{
    const auto inFlight = m_inFlight.extract(event.cause);
    if (const auto attempt = inFlight ? inFlight.mapped().lock() : nullptr) {
        attempt->arrival = event;
        const auto& group = m_members[attempt->begin.node].groups[groupReceiverKey(attempt->begin)];
        const auto delivery = group.deliveries.find(field::integration(attempt->begin));
        return {.group = &group,
            .delivery = delivery == group.deliveries.end() ? nullptr : &delivery->second,
            .attempt = attempt};
    }
    const auto member = m_members.find(field::from(event));
    if (member == m_members.end())
        return {};
    auto& groups = member->second.groups;
    auto group = groups.find(groupReceiverKey(event)); // an inferred arrival has the unescaped name
    if (group == groups.end())
        group = groups.find(field::group(event) + "\n" + unescapeReceiverName(field::receiver(event)));
    if (group == groups.end())
        return {};
    for (auto& [integration, delivery] : group->second.deliveries) {
        if (delivery.attempts.empty())
            continue;
        const auto& attempt = delivery.attempts.back();
        if (attempt->arrival || attempt->outcome || field::to(attempt->begin) != event.node)
            continue;
        attempt->arrival = event;
        return {.group = &group->second, .delivery = &delivery, .attempt = attempt};
    }
    return {};
}

} // namespace halab::tracking
