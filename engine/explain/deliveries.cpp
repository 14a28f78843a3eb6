#include "explain/deliveries.h"

#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string_view>
#include <utility>

namespace halab::explain {

namespace deliveries_detail {

constexpr std::size_t receivedKept = 500, inFlightKept = 5000;

std::string keyOf(const Event& event) { return event.fieldText("group") + "\n" + event.fieldText("receiver"); }

/// Removes the regex escaping of a receiver name in a notification: web\.hook becomes web.hook.
std::string unquoted(std::string_view name)
{
    std::string out;
    for (std::size_t i = 0; i < name.size(); ++i)
        out += name[i] == '\\' && i + 1 < name.size() ? name[++i] : name[i];
    return out;
}

/// Returns true for the event kinds of a group's notification pipeline, from creation to decision.
bool isOnTheWay(std::string_view kind)
{
    static constexpr std::array<std::string_view, 8> kinds{kind::groupCreated, kind::groupFlush, kind::notifyWait,
        kind::notificationSend, kind::notificationRequest, kind::notificationSent, kind::notificationFailed,
        kind::decision};
    return std::ranges::find(kinds, kind) != kinds.end();
}

/// An Alertmanager writes its notification log to the disk at each maintenance, and when it is stopped.
bool savesLog(const Event& event)
{
    return event.kind == kind::nodeStopped ||
        (event.kind == kind::log && event.fieldText("component") == "nflog" &&
            event.fieldText("msg") == "Maintenance done");
}

template <class T> void keep(std::deque<T>& all, T one, std::size_t most)
{
    all.push_back(std::move(one));
    if (all.size() > most)
        all.pop_front();
}

void beginFlush(GroupState& group, const Event& event)
{
    if (std::ranges::any_of(group.deliveries, [](const auto& one) { return one.second.decision.has_value(); })) {
        auto ended = group;
        ended.before.reset();
        group.before = std::make_shared<const GroupState>(std::move(ended));
    }
    group.flush = event;
    group.deliveries.clear();
}

/// Adds `event` to the pending attempt, or starts a new one. Returns nullptr for the outcome of an unknown attempt.
AttemptPtr noteAttempt(MemberState& member, Delivery& delivery, const Event& event)
{
    const bool isRequest = event.kind == kind::notificationRequest;
    auto& attempts = delivery.attempts;
    const bool isOpen = !attempts.empty() && !attempts.back()->answer && !(isRequest && attempts.back()->request);
    if (event.kind == kind::notificationSend || (isRequest && !isOpen))
        keep(attempts, std::make_shared<Attempt>(Attempt{.begin = event}), Deliveries::attemptsKept);
    else if (!isOpen)
        return nullptr;
    const auto& attempt = attempts.back();
    if (isRequest) {
        attempt->request = event;
        keep(member.requests, AttemptPtr(attempt), Deliveries::attemptsKept);
    } else if (event.kind != kind::notificationSend) {
        attempt->answer = event;
    }
    return attempt;
}

} // namespace deliveries_detail

bool Attempt::isFailed() const { return answer && answer->kind == kind::notificationFailed; }

const Event* MemberState::peerEntry(const GroupState& group) const
{
    const auto entry = log.find(group.group + "\n" + group.receiver);
    const bool isFresh = entry != log.end() && group.flush && entry->second.kind == kind::nflogMerged &&
        entry->second.at >= group.flush->at - std::chrono::seconds{1};
    return isFresh ? &entry->second : nullptr;
}

void Deliveries::clear()
{
    m_members.clear();
    m_received.clear();
    m_inFlight.clear();
}

const MemberState* Deliveries::member(const std::string& name) const
{
    const auto found = m_members.find(name);
    return found == m_members.end() ? nullptr : &found->second;
}

Deliveries::Place Deliveries::take(const Event& event)
{
    if (deliveries_detail::isOnTheWay(event.kind))
        return noteGroup(event);
    if (event.kind == kind::notificationReceived)
        return noteArrival(event);
    if (event.kind == kind::alertReceived)
        deliveries_detail::keep(m_received, event, deliveries_detail::receivedKept);
    else
        noteMember(event);
    return {};
}

void Deliveries::noteMember(const Event& event)
{
    if (event.kind == kind::nodeStarted) {
        auto saved = std::move(m_members[event.node].savedLog); // all other state is lost
        m_members[event.node] = {};
        m_members[event.node].log = m_members[event.node].savedLog = std::move(saved);
    } else if (deliveries_detail::savesLog(event)) {
        m_members[event.node].savedLog = m_members[event.node].log;
    } else if (event.kind == kind::nodeKilled) {
        m_members[event.node].log = m_members[event.node].savedLog;
    } else if (event.kind == kind::nodeWiped) {
        m_members[event.node].log.clear();
        m_members[event.node].savedLog.clear();
    } else if (event.kind == kind::clusterSettled) {
        m_members[event.node].settled = event;
    } else if (event.kind == kind::nflogLogged || event.kind == kind::nflogMerged) {
        m_members[event.node].log[deliveries_detail::keyOf(event)] = event;
        if (!event.fieldBool("unsaved"))
            m_members[event.node].savedLog[deliveries_detail::keyOf(event)] = event;
    }
}

/// Returns the alert.received event that caused `event`, or the node's latest one if no cause is recorded. May return
/// nullptr.
const Event* Deliveries::cause(const Event& event) const
{
    const auto found = std::find_if(m_received.rbegin(), m_received.rend(), [&](const Event& received) {
        return received.node == event.node && (received.id == event.cause || event.cause == 0);
    });
    return found == m_received.rend() ? nullptr : &*found;
}

Deliveries::Place Deliveries::noteGroup(const Event& event)
{
    auto& member = m_members[event.node];
    auto& group = member.groups[deliveries_detail::keyOf(event)];
    group.group = event.fieldText("group");
    group.receiver = event.fieldText("receiver");
    if (event.kind == kind::groupCreated || event.kind == kind::groupFlush) {
        if (const auto* received = cause(event))
            group.received = *received;
        if (event.kind == kind::groupCreated)
            group.created = event;
        else
            deliveries_detail::beginFlush(group, event);
        return {.group = &group};
    }
    auto& delivery = group.deliveries[event.fieldText("integration")];
    Place out{.group = &group, .delivery = &delivery};
    if (event.kind == kind::notifyWait)
        delivery.wait = event;
    else if (event.kind == kind::decision)
        delivery.decision = event;
    else
        out.attempt = deliveries_detail::noteAttempt(member, delivery, event);
    if (event.kind == kind::notificationSend)
        m_inFlight[event.id] = delivery.attempts.back();
    if (m_inFlight.size() > deliveries_detail::inFlightKept)
        m_inFlight.erase(m_inFlight.begin());
    return out;
}

/// The cause of an arrival is its attempt. Real programs record no causes, so their attempt is found by sender and
/// group.
Deliveries::Place Deliveries::noteArrival(const Event& event)
{
    const auto inFlight = m_inFlight.extract(event.cause);
    if (const auto attempt = inFlight ? inFlight.mapped().lock() : nullptr) {
        attempt->arrival = event;
        const auto& group = m_members[attempt->begin.node].groups[deliveries_detail::keyOf(attempt->begin)];
        const auto delivery = group.deliveries.find(attempt->begin.fieldText("integration"));
        return {.group = &group,
            .delivery = delivery == group.deliveries.end() ? nullptr : &delivery->second,
            .attempt = attempt};
    }
    const auto member = m_members.find(event.fieldText("from"));
    if (member == m_members.end())
        return {};
    auto& groups = member->second.groups;
    auto group = groups.find(deliveries_detail::keyOf(event)); // an inferred arrival has the unescaped name
    if (group == groups.end())
        group = groups.find(event.fieldText("group") + "\n" + deliveries_detail::unquoted(event.fieldText("receiver")));
    if (group == groups.end())
        return {};
    for (auto& [integration, delivery] : group->second.deliveries) {
        if (delivery.attempts.empty())
            continue;
        const auto& attempt = delivery.attempts.back();
        if (attempt->arrival || attempt->answer || attempt->begin.fieldText("to") != event.node)
            continue;
        attempt->arrival = event;
        return {.group = &group->second, .delivery = &delivery, .attempt = attempt};
    }
    return {};
}

} // namespace halab::explain
