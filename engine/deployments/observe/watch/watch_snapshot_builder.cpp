#include "observe/watch/watch_snapshot_builder.h"

#include "base/i18n.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::observe {

namespace {

using lab::NodeKind;
using lab::NodeState;

constexpr std::uint16_t alertmanagerPort = 9093;

/// Returns the node kind of a server. If it has never responded, guesses from its port and host name.
NodeKind inferNodeKind(const ObservedServer& server, const WatchedServer& facts)
{
    const bool isKnown = facts.kind != deploy::ServerKind::Other;
    const bool isAlertmanager = isKnown
        ? facts.kind == deploy::ServerKind::Alertmanager
        : server.address.url.port == alertmanagerPort || server.address.host().contains("alertmanager");
    return isAlertmanager ? NodeKind::Alertmanager : NodeKind::Prometheus;
}

template <class Counters>
Counters countersOrZero(const std::map<std::string, Counters>& countersByKey, const std::string& key)
{
    const auto found = countersByKey.find(key);
    return found == countersByKey.end() ? Counters() : found->second;
}

/// Returns an Alertmanager's total and failed send attempts. If its metrics do not count individual attempts, returns
/// the counts of whole notifications instead.
AttemptCounts attemptsOf(const NotificationCounters& counters)
{
    return counters.attempts.value_or(AttemptCounts{.total = counters.started, .failed = counters.failed});
}

NodeState nodeStateOf(const WatchedServer& facts)
{
    return facts.isUp                                            ? NodeState::Running
        : facts.unavailableReason == UnavailableReason::Starting ? NodeState::Starting
                                                                 : NodeState::Stopped;
}

/// Sets the counts that the last poll could not read to NodeView::unknown.
void markUnreadCountsUnknown(const WatchedServer& facts, lab::NodeView& out)
{
    constexpr int unknown = lab::NodeView::unknown;
    const bool isPrometheus = out.kind == NodeKind::Prometheus;
    if (!facts.hasCurrentData(WatchTopic::Alerts)) {
        out.alertsFiring = out.alertsPending = unknown;
        out.badge = facts.isUp ? I18n::tr("alerts unknown") : std::string();
        out.badgeKind.clear();
    }
    if (isPrometheus && !facts.hasCurrentData(WatchTopic::Targets)) {
        out.targetsUp = out.targetsTotal = unknown;
        out.stateText = facts.isUp ? I18n::tr("targets unknown") : out.stateText;
    }
    if (!isPrometheus && !facts.hasCurrentData(WatchTopic::Silences))
        out.silencesActive = out.silencesExpired = unknown;
    if (!isPrometheus && !(facts.hasCurrentData(WatchTopic::Counters) && facts.alertmanager.delivered()))
        out.notificationsSent = unknown;
    if (!isPrometheus && !facts.isUp)
        out.members = out.membersExpected = unknown;
}

void fillPrometheusView(const WatchedServer& facts, lab::NodeView& out)
{
    const auto& targets = facts.prometheus.targets;
    out.targetsTotal = int(targets.size());
    out.targetsUp = int(std::ranges::count_if(targets, [](const auto& entry) { return entry.second.isUp; }));
    out.alertsFiring = int(facts.firingAlertCount());
    out.alertsPending = int(facts.alerts.size()) - out.alertsFiring;
    out.stateText = formatText(
        I18n::tr("%1 of %n target up|%1 of %n targets up", nullptr, out.targetsTotal), {std::to_string(out.targetsUp)});
    if (out.alertsFiring > 0)
        out.badge = I18n::tr("%n alert firing|%n alerts firing", nullptr, out.alertsFiring);
    else if (out.alertsPending > 0)
        out.badge = I18n::tr("%n alert pending|%n alerts pending", nullptr, out.alertsPending);
    out.badgeKind = out.alertsFiring > 0 ? "alert" : out.alertsPending > 0 ? "pending" : "";
}

void fillAlertmanagerView(const WatchedServer& facts, std::size_t expectedMembers, lab::NodeView& out)
{
    const auto& alertmanagerState = facts.alertmanager;
    out.members = int(alertmanagerState.peers.size());
    out.membersExpected = int(std::max(expectedMembers, alertmanagerState.peers.size()));
    out.clusterReady = alertmanagerState.clusterStatus == "ready";
    out.position = alertmanagerState.position();
    out.alertsFiring = int(facts.alerts.size());
    for (const auto& [id, silence] : alertmanagerState.silences) {
        out.silencesActive += silence.state == "active" ? 1 : 0;
        out.silencesExpired += silence.state == "expired" ? 1 : 0;
    }
    out.notificationsSent = int(alertmanagerState.delivered().value_or(0));
    if (alertmanagerState.clusterStatus == "disabled")
        out.stateText = I18n::tr("runs alone, without a cluster");
    else
        out.stateText = formatText(out.clusterReady
                ? I18n::tr("ready, %1 of %n peer|ready, %1 of %n peers", nullptr, out.membersExpected)
                : I18n::tr("settling, %1 of %n peer|settling, %1 of %n peers", nullptr, out.membersExpected),
            {std::to_string(out.members)});
    out.state = alertmanagerState.clusterStatus == "settling" ? NodeState::Settling : NodeState::Running;
    if (out.alertsFiring > 0)
        out.badge = I18n::tr("%n alert|%n alerts", nullptr, out.alertsFiring);
    else if (out.silencesActive > 0 && facts.hasCurrentData(WatchTopic::Silences))
        out.badge = I18n::tr("%n silence|%n silences", nullptr, out.silencesActive);
    out.badgeKind = out.alertsFiring > 0 ? "alert" : out.badge.empty() ? "" : "gossip";
}

} // namespace

lab::Snapshot WatchSnapshotBuilder::build(const ClusterObservation& observation, const ClusterPoll& before,
    const ClusterPoll& now, const ServerNameResolver& resolver)
{
    m_snapshot = {};
    m_snapshot.runtime = watchedRuntime;
    m_snapshot.now = now.at;
    const auto alertmanagers = std::size_t(std::ranges::count_if(
        now.servers, [](const auto& entry) { return entry.second.kind == deploy::ServerKind::Alertmanager; }));
    for (const auto& server : observation.servers)
        m_snapshot.nodes.push_back(makeNodeView(server, now.servers.at(server.name), alertmanagers));
    for (const auto& server : observation.servers) {
        const auto& facts = now.servers.at(server.name);
        if (!facts.isUp)
            continue;
        const auto previous = before.servers.find(server.name);
        const auto& last = previous == before.servers.end() ? facts : previous->second;
        if (facts.hasCurrentData(WatchTopic::Targets))
            addScrapeLinks(server.name, facts, resolver);
        addAlertLinks(server.name, last, facts, resolver);
        addGossipLinks(server.name, facts, resolver);
        addNotificationLinks(server.name, last, facts);
    }
    storeResponses(observation);
    return std::move(m_snapshot);
}

lab::NodeView WatchSnapshotBuilder::makeNodeView(
    const ObservedServer& server, const WatchedServer& facts, std::size_t alertmanagerCount)
{
    lab::NodeView out;
    out.name = server.name;
    out.kind = inferNodeKind(server, facts);
    out.address = server.address.text();
    out.state = nodeStateOf(facts);
    if (!facts.isUp)
        out.stateText = facts.errorText();
    else if (out.kind == NodeKind::Alertmanager)
        fillAlertmanagerView(facts, alertmanagerCount, out);
    else
        fillPrometheusView(facts, out);
    markUnreadCountsUnknown(facts, out);
    auto& [state, since] = m_states[server.name];
    if (since == Time() || state != out.state)
        since = m_snapshot.now;
    state = out.state;
    out.stateSince = since;
    return out;
}

void WatchSnapshotBuilder::addGuestNode(const std::string& name, lab::NodeKind kind, const std::string& stateText)
{
    if (std::ranges::contains(m_snapshot.nodes, name, &lab::NodeView::name))
        return;
    auto& guest = m_snapshot.nodes.emplace_back();
    guest.name = name;
    guest.kind = kind;
    guest.state = lab::NodeState::Running;
    guest.isGuest = true;
    guest.stateText = stateText;
    guest.stateSince = m_snapshot.now;
}

void WatchSnapshotBuilder::addLink(const std::string& from, const std::string& to, lab::LinkLayer layer)
{
    m_snapshot.links.push_back({.from = from, .to = to, .layer = layer});
}

void WatchSnapshotBuilder::addScrapeLinks(
    const std::string& name, const WatchedServer& facts, const ServerNameResolver& resolver)
{
    struct TargetCounts {
        int up = 0, total = 0;
    };
    std::map<std::string, TargetCounts> jobs;
    for (const auto& [url, target] : facts.prometheus.targets) {
        auto& job = jobs[targetNodeName(resolver, url, target)];
        ++job.total;
        job.up += target.isUp ? 1 : 0;
    }
    for (const auto& [target, job] : jobs) {
        if (target == name)
            continue; // it scrapes itself
        addGuestNode(target, lab::NodeKind::Target,
            formatText(
                I18n::tr("%1 of %n target up|%1 of %n targets up", nullptr, job.total), {std::to_string(job.up)}));
        const auto node = std::ranges::find(m_snapshot.nodes, target, &lab::NodeView::name);
        if (node->kind == lab::NodeKind::Target && job.up == 0)
            node->state = lab::NodeState::Stopped;
        if (job.up > 0)
            addLink(name, target, lab::LinkLayer::Scrape);
    }
}

void WatchSnapshotBuilder::updateLastLinkFailure(
    lab::LinkLayer layer, const AttemptCounts& before, const AttemptCounts& now)
{
    auto& link = m_snapshot.links.back();
    auto& isFailing = m_isLinkFailing[{link.from, link.to}];
    if (now.failed > before.failed)
        isFailing = true;
    else if (now.total > before.total)
        isFailing = false;
    isFailing = isFailing || (now.failed > 0 && now.failed >= now.total); // No request has ever succeeded.
    link.cut = isFailing;
    if (isFailing)
        link.fault =
            layer == lab::LinkLayer::Alert ? I18n::tr("alerts are not accepted") : I18n::tr("notifications fail");
}

void WatchSnapshotBuilder::addAlertLinks(const std::string& name, const WatchedServer& before,
    const WatchedServer& facts, const ServerNameResolver& resolver)
{
    for (const auto& [url, posts] : facts.prometheus.sendCounters.alerts) {
        if (posts.total <= 0)
            continue;
        auto to = resolver.serverAtUrl(url);
        if (to.empty()) {
            const auto parsed = parseUrl(url);
            to = parsed ? parsed->authority() : url;
            addGuestNode(to, lab::NodeKind::Alertmanager, I18n::tr("not watched, gets alerts"));
        }
        addLink(name, to, lab::LinkLayer::Alert);
        updateLastLinkFailure(lab::LinkLayer::Alert, countersOrZero(before.prometheus.sendCounters.alerts, url), posts);
    }
}

void WatchSnapshotBuilder::addGossipLinks(
    const std::string& name, const WatchedServer& facts, const ServerNameResolver& resolver)
{
    const auto& alertmanagerState = facts.alertmanager;
    std::set<std::string> linked{name};
    for (const auto& [peer, address] : alertmanagerState.peers) {
        const auto to = peer == alertmanagerState.gossipName ? name : resolver.peerDisplayName(peer);
        if (!linked.insert(to).second)
            continue; // A restarted peer is listed under two names for a while.
        addGuestNode(to, lab::NodeKind::Alertmanager, I18n::tr("not watched, a peer in the cluster"));
        addLink(name, to, lab::LinkLayer::Gossip);
    }
}

void WatchSnapshotBuilder::addNotificationLinks(
    const std::string& name, const WatchedServer& before, const WatchedServer& facts)
{
    for (const auto& [integration, counters] : facts.alertmanager.notifications) {
        if (attemptsOf(counters).total <= 0)
            continue;
        addGuestNode(integration, lab::NodeKind::Receiver, I18n::tr("gets notifications"));
        const auto node = std::ranges::find(m_snapshot.nodes, integration, &lab::NodeView::name);
        node->notificationsSent += int(counters.delivered().value_or(0));
        addLink(name, integration, lab::LinkLayer::Notification);
        updateLastLinkFailure(lab::LinkLayer::Notification,
            attemptsOf(countersOrZero(before.alertmanager.notifications, integration)), attemptsOf(counters));
    }
}

/// Stores the API responses of this poll in the snapshot, for the comparison view and the run's history. An unchanged
/// body shares its string with the previous snapshot.
void WatchSnapshotBuilder::storeResponses(const ClusterObservation& observation)
{
    auto before = std::exchange(m_responseBodies, {});
    for (const auto& server : observation.servers)
        for (const auto& [path, response] : server.responses) {
            const auto pathWithoutQuery = path.substr(0, path.find('?'));
            if (!response.isSuccess() || !server.isAvailable() || pathWithoutQuery == "/metrics")
                continue;
            const auto& previousBody = before[{server.name, pathWithoutQuery}];
            m_responseBodies[{server.name, pathWithoutQuery}] = previousBody && *previousBody == response.body
                ? previousBody
                : std::make_shared<const std::string>(response.body);
        }
    m_snapshot.responses.reserve(m_responseBodies.size());
    for (const auto& [key, body] : m_responseBodies)
        m_snapshot.responses.push_back({.node = key.first, .path = key.second, .body = body});
}

} // namespace halab::observe
