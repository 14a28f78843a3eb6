#include "observe/watch/notification_tracker.h"

#include "alertmanager/defaults.h"
#include "explain/evidence.h"
#include "explain/logs/log_events.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <chrono>

namespace halab::observe {

namespace {

/// The maximum number of notifications reported as individual events, per integration and poll. Failed notifications
/// are counted separately, with the same limit.
constexpr int notificationsPerPollMax = 20;
/// Extra time allowed for a notification beyond the expected peer wait, because one Alertmanager may flush later than
/// another. The expected peer wait assumes the default --cluster.peer-timeout.
constexpr Duration flushDelayMargin = std::chrono::seconds{30};

/// Returns the increase of a counter, which starts from 0 after a restart.
int counterIncrease(double before, double now, bool isRestarted)
{
    constexpr double countMax = 1e9;
    const double increase = isRestarted ? now : now - before;
    return increase > 0 ? int(std::min(increase, countMax)) : 0;
}

/// Returns the number of failed attempts or, if attempts are not counted, of failed notifications.
double failureCount(const NotificationCounters& counters)
{
    return counters.attempts ? counters.attempts->failed : counters.failed;
}

/// Returns whether `receiver` has an integration of type `kind`. An empty `kind` matches any type. If `isResolved` is
/// true, the integration must also send resolved notifications. Returns true if the configuration is unknown.
bool mayReceive(const WatchedAlertmanager& facts, const std::string& receiver, std::string_view kind, bool isResolved)
{
    return facts.integrations.empty() ||
        std::ranges::any_of(facts.integrations, [&](const IntegrationFact& integration) {
            return integration.receiver == receiver && (kind.empty() || integration.kind == kind) &&
                (integration.sendsResolved || !isResolved);
        });
}

/// Returns the group key as Alertmanager logs it, but with "{}" in place of the unknown route.
std::string groupKeyWithoutRoute(const std::string& labels) { return "{}:" + labels; }

} // namespace

void NotificationTracker::addEvent(const std::string& serverName, std::string_view kind, Fields fields)
{
    auto& out = m_events.emplace_back();
    out.id = m_events.size();
    out.at = m_now;
    out.node = serverName;
    out.kind = kind;
    out.fields = std::move(fields);
    out.fields.emplace_back(field::source.key, "/metrics");
}

/// Updates the tracked alert groups of one Alertmanager from the latest poll, `now`. A group that has disappeared
/// counts as resolved.
void NotificationTracker::updateGroups(MemberState& member, const WatchedAlertmanager& now)
{
    for (auto& [group, alerts] : member.currentAlerts)
        alerts.clear();
    for (const auto& group : now.groups)
        member.currentAlerts[{group.labels, group.receiver}] = group.alerts;
    std::erase_if(member.notifiedAlerts, [&](const auto& entry) {
        const auto currentGroup = member.currentAlerts.find(entry.first);
        const bool isResolved = currentGroup == member.currentAlerts.end() || currentGroup->second.empty();
        return entry.second.empty() || (isResolved && !mayReceive(now, entry.first.second, {}, true));
    });
    std::erase_if(member.currentAlerts,
        [&](const auto& entry) { return entry.second.empty() && !member.notifiedAlerts.contains(entry.first); });
}

/// Infers which alert groups an Alertmanager has just notified about. `member` is that Alertmanager's tracked state,
/// and `sent` is the number of its new notifications through `integration`. Returns an empty vector if the answer is
/// ambiguous.
std::vector<NotificationTracker::GroupKey> NotificationTracker::inferNotifiedGroups(
    const MemberState& member, const WatchedAlertmanager& now, const std::string& integration, int sent)
{
    std::vector<GroupKey> eligibleGroups, changedGroups;
    for (const auto& [group, alerts] : member.currentAlerts) {
        if (!mayReceive(now, group.second, integration, alerts.empty()))
            continue;
        eligibleGroups.push_back(group);
        if (const auto last = member.notifiedAlerts.find(group);
            last == member.notifiedAlerts.end() || last->second != alerts)
            changedGroups.push_back(group);
    }
    if (std::ssize(changedGroups) == sent)
        return changedGroups;
    // A repeated notification.
    return changedGroups.empty() && sent == 1 && eligibleGroups.size() == 1 ? eligibleGroups : std::vector<GroupKey>();
}

void NotificationTracker::addDeliveryEvents(
    const std::string& serverName, const std::string& integration, const GroupKey* group)
{
    Fields fields{{"to", integration}, {"integration", integration}};
    if (group != nullptr) {
        auto& member = m_members[serverName];
        const auto& alerts = member.currentAlerts[*group];
        fields.emplace_back("group", groupKeyWithoutRoute(group->first));
        fields.emplace_back("receiver", group->second);
        fields.emplace_back("status", alerts.empty() ? "resolved" : "firing");
        fields.emplace_back("firing", std::int64_t(alerts.size()));
        fields.emplace_back(field::inferredPart.key, "group");
        member.notifiedAlerts[*group] = alerts;
        member.peerWaitDeadlines.erase(*group);
    }
    addEvent(serverName, kind::notificationSend, fields);
    addEvent(integration, kind::notificationReceived, explain::inferredArrivalFields(serverName, fields));
    addEvent(serverName, kind::notificationSent, fields);
    fields.emplace_back("outcome", "sent");
    addEvent(serverName, kind::decision, std::move(fields));
}

void NotificationTracker::addFailureEvents(const std::string& serverName, const std::string& integration)
{
    const Fields fields{{"to", integration}, {"integration", integration}, {"error", "its log says why"}};
    addEvent(serverName, kind::notificationSend, fields);
    addEvent(serverName, kind::notificationFailed, fields);
}

/// Records by how much `count` exceeds notificationsPerPollMax, the limit on notification events per poll. Adds the
/// excess as a field to the last event of `kind`. Does nothing if `count` is within the limit.
void NotificationTracker::recordOmittedCount(std::string_view kind, int count)
{
    if (count > notificationsPerPollMax)
        std::ranges::find(m_events.rbegin(), m_events.rend(), kind, &Event::kind)
            ->fields.emplace_back(omittedCountField, std::int64_t{count - notificationsPerPollMax});
}

void NotificationTracker::addCounterEvents(
    const std::string& serverName, const WatchedServer& before, const WatchedServer& now)
{
    const auto& current = now.alertmanager;
    const bool isRestarted = now.startedAt > before.startedAt;
    for (const auto& [integration, counters] : current.notifications) {
        const auto previous = before.alertmanager.notifications.find(integration);
        const auto last =
            previous == before.alertmanager.notifications.end() ? NotificationCounters() : previous->second;
        const int sent = counterIncrease(last.delivered().value_or(0), counters.delivered().value_or(0), isRestarted);
        const bool canInferGroups = sent > 0 && now.hasCurrentData(WatchTopic::Groups);
        const auto groups = canInferGroups ? inferNotifiedGroups(m_members[serverName], current, integration, sent)
                                           : std::vector<GroupKey>();
        for (std::size_t i = 0; i < std::size_t(std::min(sent, notificationsPerPollMax)); ++i)
            addDeliveryEvents(serverName, integration, groups.empty() ? nullptr : &groups[i]);
        recordOmittedCount(kind::notificationSent, sent);
        const int failed = counterIncrease(failureCount(last), failureCount(counters), isRestarted);
        for (int i = 0; i < std::min(failed, notificationsPerPollMax); ++i)
            addFailureEvents(serverName, integration);
        recordOmittedCount(kind::notificationFailed, failed);
    }
}

/// Starts waiting to see whether the peers of `sender` deduplicate its notification for `group`. Each peer with the
/// same alerts in the group gets a deadline. Without deduplication, the peer would send its own notification by that
/// deadline.
void NotificationTracker::startPeerWaits(const std::string& sender, const GroupKey& group, const ClusterPoll& now)
{
    const auto& alerts = m_members[sender].currentAlerts[group];
    for (const auto& [name, facts] : now.servers) {
        auto& member = m_members[name];
        const auto currentGroup = member.currentAlerts.find(group);
        if (name == sender || !facts.isUp || currentGroup == member.currentAlerts.end() ||
            currentGroup->second != alerts ||
            !now.servers.at(sender).alertmanager.peers.contains(facts.alertmanager.gossipName))
            continue;
        if (const auto notified = member.notifiedAlerts.find(group);
            notified == member.notifiedAlerts.end() || notified->second != alerts)
            member.peerWaitDeadlines.emplace(group,
                m_now + alertmanager::defaultPeerTimeout * std::max(facts.alertmanager.position(), 0) +
                    flushDelayMargin);
    }
}

void NotificationTracker::addDeduplicationEvents(const std::string& serverName)
{
    auto& member = m_members[serverName];
    for (auto deadline = member.peerWaitDeadlines.begin(); deadline != member.peerWaitDeadlines.end();) {
        if (deadline->second > m_now) {
            ++deadline;
            continue;
        }
        const auto& group = deadline->first;
        addEvent(serverName, kind::decision,
            {{"group", groupKeyWithoutRoute(group.first)}, {"receiver", group.second}, {"outcome", "skipped"},
                {field::inferredPart.key, "all"}});
        m_events.back().reason = reason::deduplicated;
        member.notifiedAlerts[group] = member.currentAlerts[group];
        deadline = member.peerWaitDeadlines.erase(deadline);
    }
}

std::vector<Event> NotificationTracker::processPoll(const ClusterPoll& before, const ClusterPoll& now,
    const std::function<bool(const std::string& server)>& hasDebugLog)
{
    m_now = now.at;
    m_events.clear();
    for (const auto& [name, facts] : now.servers) {
        if (!facts.isUp || facts.kind != deploy::ServerKind::Alertmanager)
            continue;
        auto& member = m_members[name];
        updateGroups(member, facts.alertmanager);
        const auto previous = before.servers.find(name);
        if (previous == before.servers.end() || !previous->second.topicsEverRead.contains(WatchTopic::Counters))
            member.notifiedAlerts = member.currentAlerts; // Assume that these were notified before the watch began.
        else if (!hasDebugLog(name))
            addCounterEvents(name, previous->second, facts);
    }
    for (const auto& event : std::vector<Event>(m_events))
        if (event.kind == kind::notificationSent && field::group.isIn(event))
            startPeerWaits(event.node, {field::group(event).substr(3), field::receiver(event)}, now);
    for (auto& [name, member] : m_members)
        if (!hasDebugLog(name) && now.servers.contains(name) &&
            now.servers.at(name).hasCurrentData(WatchTopic::Counters))
            addDeduplicationEvents(name);
        else // The counters cannot show whether it has sent.
            member.peerWaitDeadlines.clear();
    return std::move(m_events);
}

} // namespace halab::observe
