#include "running/picture.h"

#include "base/words.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::running {

namespace picture_detail {

using lab::NodeKind;
using lab::NodeState;

constexpr std::uint16_t alertmanagerPort = 9093;

/// Returns the node kind of a server. If it has never responded, guesses from its port and host name.
NodeKind kindOf(const SeenServer& server, const WatchedServer& facts)
{
    const bool isKnown = facts.kind != deploy::Kind::Other;
    const bool isAlertmanager = isKnown ? facts.kind == deploy::Kind::Alertmanager
                                        : server.address.url.port == alertmanagerPort ||
            server.address.host().find("alertmanager") != std::string::npos;
    return isAlertmanager ? NodeKind::Alertmanager : NodeKind::Prometheus;
}

template <class Figures> Figures figuresOf(const std::map<std::string, Figures>& all, const std::string& whom)
{
    const auto found = all.find(whom);
    return found == all.end() ? Figures() : found->second;
}

/// Returns the attempt counts, or the notification counts if the server does not count attempts.
Count attemptsOf(const Notifications& figures)
{
    return figures.attempts.value_or(Count{.all = figures.begun, .failed = figures.failed});
}

NodeState stateOf(const WatchedServer& facts)
{
    return facts.isUp                        ? NodeState::Running
        : facts.absence == Absence::Starting ? NodeState::Starting
                                             : NodeState::Stopped;
}

/// Sets the counts that the last poll could not read to NodeView::unknown.
void markUnknown(const WatchedServer& facts, lab::NodeView& out)
{
    constexpr int unknown = lab::NodeView::unknown;
    const bool isPrometheus = out.kind == NodeKind::Prometheus;
    if (!facts.knows(Topic::Alerts)) {
        out.alertsFiring = out.alertsPending = unknown;
        out.badge = facts.isUp ? Words::tr("alerts unknown") : std::string();
        out.badgeKind.clear();
    }
    if (isPrometheus && !facts.knows(Topic::Targets)) {
        out.targetsUp = out.targetsTotal = unknown;
        out.stateText = facts.isUp ? Words::tr("targets unknown") : out.stateText;
    }
    if (!isPrometheus && !facts.knows(Topic::Silences))
        out.silencesActive = out.silencesExpired = unknown;
    if (!isPrometheus && !(facts.knows(Topic::Counters) && facts.alertmanager.delivered()))
        out.notificationsSent = unknown;
    if (!isPrometheus && !facts.isUp)
        out.members = out.membersExpected = unknown;
}

void viewPrometheus(const WatchedServer& facts, lab::NodeView& out)
{
    const auto& targets = facts.prometheus.targets;
    out.targetsTotal = int(targets.size());
    out.targetsUp = int(std::ranges::count_if(targets, [](const auto& one) { return one.second.isUp; }));
    out.alertsFiring = int(facts.firing());
    out.alertsPending = int(facts.alerts.size()) - out.alertsFiring;
    out.stateText = filled(Words::tr("%1 of %n target up|%1 of %n targets up", nullptr, out.targetsTotal),
        {std::to_string(out.targetsUp)});
    if (out.alertsFiring > 0)
        out.badge = Words::tr("%n alert firing|%n alerts firing", nullptr, out.alertsFiring);
    else if (out.alertsPending > 0)
        out.badge = Words::tr("%n alert pending|%n alerts pending", nullptr, out.alertsPending);
    out.badgeKind = out.alertsFiring > 0 ? "alert" : out.alertsPending > 0 ? "pending" : "";
}

void viewAlertmanager(const WatchedServer& facts, std::size_t expected, lab::NodeView& out)
{
    const auto& its = facts.alertmanager;
    out.members = int(its.peers.size());
    out.membersExpected = int(std::max(expected, its.peers.size()));
    out.clusterReady = its.clusterStatus == "ready";
    out.position = its.position();
    out.alertsFiring = int(facts.alerts.size());
    for (const auto& [id, silence] : its.silences) {
        out.silencesActive += silence.state == "active" ? 1 : 0;
        out.silencesExpired += silence.state == "expired" ? 1 : 0;
    }
    out.notificationsSent = int(its.delivered().value_or(0));
    if (its.clusterStatus == "disabled")
        out.stateText = Words::tr("runs alone, without a cluster");
    else
        out.stateText = filled(out.clusterReady
                ? Words::tr("ready, %1 of %n peer|ready, %1 of %n peers", nullptr, out.membersExpected)
                : Words::tr("settling, %1 of %n peer|settling, %1 of %n peers", nullptr, out.membersExpected),
            {std::to_string(out.members)});
    out.state = its.clusterStatus == "settling" ? NodeState::Settling : NodeState::Running;
    if (out.alertsFiring > 0)
        out.badge = Words::tr("%n alert|%n alerts", nullptr, out.alertsFiring);
    else if (out.silencesActive > 0 && facts.knows(Topic::Silences))
        out.badge = Words::tr("%n silence|%n silences", nullptr, out.silencesActive);
    out.badgeKind = out.alertsFiring > 0 ? "alert" : out.badge.empty() ? "" : "gossip";
}

} // namespace picture_detail

lab::Snapshot Picture::show(const Observation& seen, const Look& before, const Look& now, const Who& who)
{
    m_out = {};
    m_out.runtime = watchedRuntime;
    m_out.now = now.at;
    const auto alertmanagers = std::size_t(std::ranges::count_if(
        now.servers, [](const auto& one) { return one.second.kind == deploy::Kind::Alertmanager; }));
    for (const auto& server : seen.servers)
        m_out.nodes.push_back(viewOf(server, now.servers.at(server.name), alertmanagers));
    for (const auto& server : seen.servers) {
        const auto& facts = now.servers.at(server.name);
        if (!facts.isUp)
            continue;
        const auto known = before.servers.find(server.name);
        const auto& last = known == before.servers.end() ? facts : known->second;
        if (facts.knows(Topic::Targets))
            addScrapes(server.name, facts, who);
        addPosts(server.name, last, facts, who);
        addPeers(server.name, facts, who);
        addNotified(server.name, last, facts);
    }
    keepAnswers(seen);
    return std::move(m_out);
}

lab::NodeView Picture::viewOf(const SeenServer& server, const WatchedServer& facts, std::size_t alertmanagers)
{
    using namespace picture_detail;
    lab::NodeView out;
    out.name = server.name;
    out.kind = picture_detail::kindOf(server, facts);
    out.address = server.address.text();
    out.state = stateOf(facts);
    if (!facts.isUp)
        out.stateText = facts.troubleText();
    else if (out.kind == NodeKind::Alertmanager)
        viewAlertmanager(facts, alertmanagers, out);
    else
        viewPrometheus(facts, out);
    markUnknown(facts, out);
    auto& [state, since] = m_states[server.name];
    if (since == Time() || state != out.state)
        since = m_out.now;
    state = out.state;
    out.stateSince = since;
    return out;
}

void Picture::addGuest(const std::string& name, lab::NodeKind kind, const std::string& text)
{
    if (std::ranges::find(m_out.nodes, name, &lab::NodeView::name) != m_out.nodes.end())
        return;
    auto& guest = m_out.nodes.emplace_back();
    guest.name = name;
    guest.kind = kind;
    guest.state = lab::NodeState::Running;
    guest.isGuest = true;
    guest.stateText = text;
    guest.stateSince = m_out.now;
}

void Picture::addLink(const std::string& from, const std::string& to, lab::LinkLayer layer)
{
    m_out.links.push_back({.from = from, .to = to, .layer = layer});
}

void Picture::addScrapes(const std::string& name, const WatchedServer& facts, const Who& who)
{
    struct Job {
        int up = 0, all = 0;
    };
    std::map<std::string, Job> jobs;
    for (const auto& [url, target] : facts.prometheus.targets) {
        auto& job = jobs[targetName(who, url, target)];
        ++job.all;
        job.up += target.isUp ? 1 : 0;
    }
    for (const auto& [target, job] : jobs) {
        if (target == name)
            continue; // it scrapes itself
        addGuest(target, lab::NodeKind::Target,
            filled(Words::tr("%1 of %n target up|%1 of %n targets up", nullptr, job.all), {std::to_string(job.up)}));
        const auto node = std::ranges::find(m_out.nodes, target, &lab::NodeView::name);
        if (node->kind == lab::NodeKind::Target && job.up == 0)
            node->state = lab::NodeState::Stopped;
        if (job.up > 0)
            addLink(name, target, lab::LinkLayer::Scrape);
    }
}

void Picture::noteFailure(lab::LinkLayer layer, const Count& before, const Count& now)
{
    auto& link = m_out.links.back();
    auto& isFailing = m_failing[{link.from, link.to}];
    if (now.failed > before.failed)
        isFailing = true;
    else if (now.all > before.all)
        isFailing = false;
    isFailing = isFailing || (now.failed > 0 && now.failed >= now.all); // No request has ever succeeded.
    link.cut = isFailing;
    if (isFailing)
        link.fault =
            layer == lab::LinkLayer::Alert ? Words::tr("alerts are not accepted") : Words::tr("notifications fail");
}

void Picture::addPosts(const std::string& name, const WatchedServer& before, const WatchedServer& facts, const Who& who)
{
    for (const auto& [url, posts] : facts.prometheus.sent.alerts) {
        if (posts.all <= 0)
            continue;
        auto to = who.at(url);
        if (to.empty()) {
            const auto parsed = parseUrl(url);
            to = parsed ? parsed->authority() : url;
            addGuest(to, lab::NodeKind::Alertmanager, Words::tr("not watched, gets alerts"));
        }
        addLink(name, to, lab::LinkLayer::Alert);
        noteFailure(lab::LinkLayer::Alert, picture_detail::figuresOf(before.prometheus.sent.alerts, url), posts);
    }
}

void Picture::addPeers(const std::string& name, const WatchedServer& facts, const Who& who)
{
    const auto& its = facts.alertmanager;
    std::set<std::string> linked{name};
    for (const auto& [peer, address] : its.peers) {
        const auto to = peer == its.ownName ? name : who.peer(peer);
        if (!linked.insert(to).second)
            continue; // A restarted peer is listed under two names for a while.
        addGuest(to, lab::NodeKind::Alertmanager, Words::tr("not watched, a peer in the cluster"));
        addLink(name, to, lab::LinkLayer::Gossip);
    }
}

void Picture::addNotified(const std::string& name, const WatchedServer& before, const WatchedServer& facts)
{
    using namespace picture_detail;
    for (const auto& [integration, figures] : facts.alertmanager.notifications) {
        if (attemptsOf(figures).all <= 0)
            continue;
        addGuest(integration, lab::NodeKind::Receiver, Words::tr("gets notifications"));
        const auto node = std::ranges::find(m_out.nodes, integration, &lab::NodeView::name);
        node->notificationsSent += int(figures.delivered().value_or(0));
        addLink(name, integration, lab::LinkLayer::Notification);
        noteFailure(lab::LinkLayer::Notification, attemptsOf(figuresOf(before.alertmanager.notifications, integration)),
            attemptsOf(figures));
    }
}

/// Stores the API responses of this poll in the snapshot, for the comparison view and the run's history. An unchanged
/// body shares its string with the previous snapshot.
void Picture::keepAnswers(const Observation& seen)
{
    auto before = std::exchange(m_answers, {});
    for (const auto& server : seen.servers)
        for (const auto& [path, answer] : server.answers) {
            const auto plain = path.substr(0, path.find('?'));
            if (!answer.isGood() || !server.answered() || plain == "/metrics")
                continue;
            const auto& kept = before[{server.name, plain}];
            m_answers[{server.name, plain}] =
                kept && *kept == answer.body ? kept : std::make_shared<const std::string>(answer.body);
        }
    m_out.answers.reserve(m_answers.size());
    for (const auto& [asked, body] : m_answers)
        m_out.answers.push_back({.node = asked.first, .path = asked.second, .body = body});
}

} // namespace halab::running
