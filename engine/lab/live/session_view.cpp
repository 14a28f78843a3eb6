#include "lab/live/session_view.h"

#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "base/rfc3339.h"
#include "base/words.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/kubernetes/controller.h"
#include "cluster/nodes/names.h"
#include "explain/group_history.h"
#include "host/vocabulary.h"
#include "lab/loading/theory.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <iterator>
#include <set>

namespace halab::lab {

namespace session_view_detail {

/// Formats the time since the start of the lab, e.g. "01:48".
std::string clockText(Duration d)
{
    char out[32];
    const auto all = static_cast<long long>(seconds(d));
    std::snprintf(out, sizeof out, "%02lld:%02lld", all / 60, all % 60);
    return out;
}

std::string shortSeconds(double s) { return Words::number(s, s < 10 && s != std::floor(s) ? 1 : 0); }

/// Returns the event of the member's latest peer wait that is still running, or nullptr. Each group and integration has
/// its own wait.
const Event* openWait(const explain::MemberState& member, Time now)
{
    const Event* out = nullptr;
    for (const auto& [key, group] : member.groups) {
        for (const auto& [integration, delivery] : group.deliveries) {
            const auto& wait = delivery.wait;
            const bool isOpen = wait && !delivery.decision && seconds(now - wait->at) < wait->fieldNumber("wait");
            if (isOpen && (!out || wait->id > out->id))
                out = &*wait;
        }
    }
    return out;
}

/// Returns a text such as "stopped by you, 01:48". Commands of a solution are attributed to the lab, because a node's
/// card has no space for more.
std::string doneText(NodeState state, const std::string& by, Duration when)
{
    if (by == actorName(Actor::Kubernetes))
        return state == NodeState::Killed ? Words::tr("killed by Kubernetes") : Words::tr("stopped by Kubernetes");
    const bool byStudent = by == "student";
    const auto text = state == NodeState::Killed
        ? (byStudent ? Words::tr("killed by you, %1") : Words::tr("killed by the lab, %1"))
        : state == NodeState::Paused
        ? (byStudent ? Words::tr("paused by you, %1") : Words::tr("paused by the lab, %1"))
        : (byStudent ? Words::tr("stopped by you, %1") : Words::tr("stopped by the lab, %1"));
    return filled(text, {clockText(when)});
}

/// Counts the entries of an Alertmanager API list whose status.state is `state`.
int countState(const json::Value& list, std::string_view state)
{
    int count = 0;
    for (std::size_t i = 0; i < list.size(); ++i)
        count += list.at(i)["status"]["state"].text() == state;
    return count;
}

/// Returns true if the link also needs the reverse direction, for responses. Only gossip has a separate link for each
/// direction.
bool hasAnswers(const LinkView& link) { return link.layer != LinkLayer::Gossip; }

bool isBad(const LinkFaults& faults)
{
    return faults.delay > Duration::zero() || faults.jitter > Duration::zero() || faults.loss > 0 ||
        faults.duplication > 0;
}

/// Returns the port of `target` that `link` connects to. A receiver with only mail aliases is reached on its mail port.
std::uint16_t portOf(const LinkView& link, const NodeSpec& target)
{
    const auto other = kindOf(target.kind).otherPort;
    const auto aliases = link.layer == LinkLayer::Notification ? aliasesOf(target) : std::vector<HostAlias>{};
    const bool isMail =
        !aliases.empty() && std::ranges::all_of(aliases, [&](const HostAlias& alias) { return alias.inside == other; });
    return link.layer == LinkLayer::Gossip || isMail ? other : target.webPort;
}

/// Describes an injected response delay or status, e.g. "answers 503 after 20s". Returns an empty string if there is
/// none or it is hidden.
std::string troubleOf(const Fleet::Slot& slot)
{
    const auto delay = slot.answerDelay.value_or(Duration::zero());
    const int status = slot.answerStatus.value_or(0);
    if (slot.areAnswersSecret || (delay == Duration::zero() && status == 0))
        return {};
    if (status == 0)
        return filled(Words::tr("answers after %1"), {formatDuration(delay)});
    const auto text = delay == Duration::zero() ? Words::tr("answers %1") : Words::tr("answers %1 after %2");
    return filled(text, {std::to_string(status), formatDuration(delay)});
}

/// Returns who cut or degraded the link and when, e.g. "cut by you, 01:48".
std::string faultText(const LinkView& link, const EventLog& events, Time start)
{
    const auto* done = events.last(kind::linkChanged, [&](const Event& e) {
        const auto from = e.fieldText("from"), to = e.fieldText("to");
        return !e.field("place") &&
            ((from == link.from && to == link.to) || (hasAnswers(link) && from == link.to && to == link.from));
    });
    if (!done)
        return link.cut ? Words::tr("cut") : Words::tr("degraded");
    const bool byStudent = done->fieldText("by") == "student";
    const auto text = link.cut ? (byStudent ? Words::tr("cut by you, %1") : Words::tr("cut by the lab, %1"))
                               : (byStudent ? Words::tr("degraded by you, %1") : Words::tr("degraded by the lab, %1"));
    return filled(text, {clockText(done->at - start)});
}

/// Identifies an alert across groups. One alert can be in several groups, through different routes or replica labels.
struct Subject {
    std::string alertname, instance; ///< An empty value matches any value.

    bool fits(const Subject& other) const
    {
        const auto canBe = [](const std::string& a, const std::string& b) { return a.empty() || b.empty() || a == b; };
        return canBe(alertname, other.alertname) && canBe(instance, other.instance);
    }
};

/// Extracts the alert identity from the group key of a decision or notification event.
Subject subjectOf(const Event& event)
{
    auto labels = explain::readGroupKey(event.fieldText("group")).values;
    return {.alertname = labels["alertname"], .instance = labels["instance"]};
}

/// Returns the last event of `kind` on `node` after `since`, or nullptr.
const Event* lastAfter(const EventLog& events, std::string_view kind, const std::string& node, EventId since)
{
    const auto* last = events.last(kind, [&](const Event& e) { return e.node == node; });
    return last && last->id > since ? last : nullptr;
}

/// Counts the notifications that the node sent or received in the entire run. A restart or a new alert does not reset
/// the count.
void countNotifications(const EventLog& events, NodeView& out)
{
    const bool isReceiver = out.kind == NodeKind::Receiver;
    if (!isReceiver && out.kind != NodeKind::Alertmanager)
        return;
    for (const auto& event : events.of(isReceiver ? kind::notificationReceived : kind::notificationSent)) {
        if (event.node != out.name)
            continue;
        ++out.notificationsSent;
        out.notificationsFiring += isReceiver && event.fieldText("status") == "firing";
    }
}

/// Returns the last decision of `node` about `alert` after `since`, or nullptr. Skips flushes that had nothing new to
/// send.
const Event* decidedAfter(const EventLog& events, const std::string& node, EventId since, const Subject& subject)
{
    const auto& all = events.of(kind::decision);
    for (auto event = all.rbegin(); event != all.rend() && event->id > since; ++event)
        if (event->node == node && event->reason != reason::alreadyNotified && event->reason != reason::nothingToSend &&
            subject.fits(subjectOf(*event)))
            return &*event;
    return nullptr;
}

} // namespace session_view_detail

SessionView::SessionView(
    World& world, Time startedAt, const Evidence& evidence, const Fleet& fleet, const Wires& wires, Poller& poller)
    : m_world(world)
    , m_evidence(evidence)
    , m_exercise(evidence.exercise())
    , m_events(evidence.events())
    , m_fleet(fleet)
    , m_wires(wires)
    , m_poller(poller)
    , m_startedAt(startedAt)
    , m_wiring(wiringOf(m_exercise))
{
}

void SessionView::note(const Event& event)
{
    constexpr std::size_t groupsMax = 5000;
    m_traffic.add(event);
    m_newest.note(event);
    if (event.kind == kind::groupCreated && ++m_groups > groupsMax) {
        m_deliveries.clear();
        m_groups = 0;
    }
    m_deliveries.take(event);
    m_judge.take(event);
    if (event.kind == kind::nodeStarted || (event.kind == kind::configReloaded && event.fieldBool("ok")))
        rewire(event.node);
}

/// Recomputes the outgoing links of `node` after it has loaded its configuration.
void SessionView::rewire(const std::string& node)
{
    const auto now = wiringOf(m_exercise);
    std::vector<LinkView> out;
    for (const auto& spec : m_exercise.nodes) {
        const auto& from = spec.name == node ? now : m_wiring;
        std::copy_if(from.begin(), from.end(), std::back_inserter(out),
            [&](const LinkView& link) { return link.from == spec.name; });
    }
    m_wiring = std::move(out);
}

const Sample* SessionView::said(const std::string& node, const std::string& path) const
{
    constexpr auto every = std::chrono::seconds{2}; // applies while the lab is idle and no check needs the path
    if (!isVirtual())
        m_poller.keep(node, path, every);
    return m_poller.known(node, path);
}

void SessionView::keepAsking()
{
    constexpr auto every = std::chrono::seconds{15};
    for (const auto& slot : m_fleet.slots()) {
        for (const auto* path : kindOf(slot.spec->kind).shown)
            m_poller.keep(slot.spec->name, path, every);
    }
}

Snapshot SessionView::snapshot()
{
    Snapshot out;
    out.serial = ++m_serial;
    out.timing = m_exercise.timing;
    out.seed = m_evidence.seed();
    out.speed = m_world.speed();
    out.clockBehind = m_world.pace().behind;
    out.startedAt = m_startedAt;
    out.now = m_world.now();
    for (const auto& slot : m_fleet.slots())
        out.nodes.push_back(nodeView(slot));
    if (const auto* controller = m_fleet.controller())
        for (auto& node : out.nodes)
            controller->describe(node);
    out.links = m_wiring;
    markStrangers(out);
    addGuests(out);
    for (auto& link : out.links) {
        viewFaults(link);
        link.perSecond = m_traffic.perSecond(link, out.now);
    }
    out.site = m_fleet.site();
    out.answers = m_poller.answers();
    out.eventsDropped = m_events.dropped();
    return out;
}

void SessionView::viewFaults(LinkView& link) const
{
    namespace detail = session_view_detail;
    if (const auto place = m_fleet.cutOffBetween(link.from, link.to); !place.empty()) {
        link.cut = true;
        link.fault = filled(Words::tr("%1 is cut off"), {place});
        return;
    }
    const auto there = m_wires.shown(link.from, link.to);
    const auto back = detail::hasAnswers(link) ? m_wires.shown(link.to, link.from) : LinkFaults(there);
    if (there.isHealthy() && back.isHealthy())
        return;
    const auto* target = m_exercise.node(link.to);
    const Flow flow{.toPort = target ? detail::portOf(link, *target) : std::uint16_t{0}};
    link.blocked = blockedIn(blockedIn(there).empty() ? back : there);
    const bool hasOnlyUdp =
        link.layer == LinkLayer::Gossip && there.stops(flow) && !there.stops({.isUdp = true, .toPort = flow.toPort});
    link.cut = !hasOnlyUdp && (there.stops(flow) || back.stops(flow));
    link.isOneWay = there.stops(flow) != back.stops(flow);
    const bool isBad = detail::isBad(there) || detail::isBad(back);
    link.degraded = !link.cut && (isBad || hasOnlyUdp || (link.layer == LinkLayer::Gossip && there.blocksUdp));
    if (there.cut || back.cut || (link.degraded && isBad))
        link.fault = detail::faultText(link, m_events, m_startedAt);
    else if (link.cut || link.degraded)
        link.fault = filled(Words::tr("%1 blocked", "UDP, port 9094"), {link.blocked});
}

std::string SessionView::lifeText(const Fleet::Slot& slot) const
{
    namespace detail = session_view_detail;
    if (m_fleet.isOff(slot.spec->machine))
        return Words::tr("its machine is off");
    switch (slot.state) {
    case NodeState::Starting:
        return slot.replays ? Words::tr("replays its log") : Words::tr("starting");
    case NodeState::Stopping:
        return Words::tr("stopping");
    case NodeState::Stopped:
        if (slot.by.empty())
            return Words::tr("not started");
        [[fallthrough]];
    case NodeState::Killed:
    case NodeState::Paused:
        return detail::doneText(slot.state, slot.by, slot.since - m_startedAt);
    case NodeState::Failed:
        return filled(Words::tr("did not start: %1"), {slot.error});
    default:
        return {};
    }
}

std::string SessionView::asPublished(std::string command) const
{
    if (isVirtual()) // the command can only be meant for a real cluster, with the default ports
        return command;
    for (const auto& port : m_world.ports()) {
        const auto* spec = m_exercise.node(port.host);
        const auto wanted =
            spec ? spec->publish.find(port.port) : std::map<std::uint16_t, std::uint16_t>::const_iterator{};
        if (!spec || wanted == spec->publish.end() || wanted->second == port.published)
            continue;
        const auto usual = "127.0.0.1:" + std::to_string(wanted->second);
        const auto now = port.published != 0 ? "127.0.0.1:" + std::to_string(port.published) : port.actual.toString();
        for (auto at = command.find(usual); at != std::string::npos; at = command.find(usual, at + now.size()))
            command.replace(at, usual.size(), now);
    }
    return command;
}

void SessionView::viewAddress(const Fleet::Slot& slot, NodeView& out) const
{
    out.address = slot.spec->name + ":" + std::to_string(slot.spec->webPort);
    if (isVirtual()) {
        out.addressNote = Words::tr("simulated: not reachable from outside");
        return;
    }
    for (const auto& port : m_world.ports()) {
        if (port.host != slot.spec->name || port.port != slot.spec->webPort)
            continue;
        out.address = port.published != 0 ? "127.0.0.1:" + std::to_string(port.published) : port.actual.toString();
        out.addressNote = port.note;
        return;
    }
}

NodeView SessionView::nodeView(const Fleet::Slot& slot)
{
    NodeView out;
    out.name = slot.spec->name;
    out.kind = slot.spec->kind;
    out.state = slot.state;
    out.stateSince = slot.since;
    out.plays = slot.spec->plays;
    out.machine = slot.spec->machine;
    out.hasVolume = slot.spec->hasVolume;
    out.mayShareMachine = slot.spec->mayShareMachine;
    out.trouble = session_view_detail::troubleOf(slot);
    viewAddress(slot, out);
    out.ownAddress = slot.host->network().ownAddress().toString();
    session_view_detail::countNotifications(m_events, out);
    if (slot.state != NodeState::Running) {
        out.stateText = lifeText(slot);
        return out;
    }
    switch (slot.spec->kind) {
    case NodeKind::Alertmanager:
        viewAlertmanager(slot, out);
        break;
    case NodeKind::Prometheus:
        viewPrometheus(slot, out);
        break;
    case NodeKind::Receiver:
        viewReceiver(slot, out);
        break;
    default:
        out.stateText = Words::tr("ready");
        break;
    }
    return out;
}

void SessionView::viewAlertmanager(const Fleet::Slot& slot, NodeView& out)
{
    namespace detail = session_view_detail;
    const auto& name = slot.spec->name;
    for (const auto& spec : m_exercise.nodes)
        out.membersExpected += spec.kind == NodeKind::Alertmanager;
    if (const auto* status = said(name, "/api/v2/status")) {
        const auto& cluster = status->json["cluster"];
        std::set<std::string> members; // By address: a restarted peer has two names until the old one is declared dead.
        for (std::size_t i = 0; i < cluster["peers"].size(); ++i)
            if (const std::string address{cluster["peers"].at(i)["address"].text()};
                !isGuest(address) && !m_fleet.isFormer(address))
                members.insert(address);
        out.members = static_cast<int>(members.size());
        out.clusterReady = cluster["status"].text() == "ready";
        for (std::size_t i = 0; i < cluster["peers"].size(); ++i) {
            if (cluster["peers"].at(i)["name"].text() == cluster["name"].text())
                out.position = static_cast<int>(i);
        }
        if (out.position >= 0)
            out.turn = out.position *
                seconds(flagOf(*slot.spec, "cluster.peer-timeout").value_or(alertmanager::defaultPeerTimeout));
    }
    if (!out.clusterReady)
        out.state = NodeState::Settling;
    if (const auto* alerts = said(name, "/api/v2/alerts"))
        out.alertsFiring = static_cast<int>(alerts->json.size());
    if (const auto* silences = said(name, "/api/v2/silences")) {
        out.silencesActive = detail::countState(silences->json, "active");
        out.silencesExpired = detail::countState(silences->json, "expired");
    }
    const auto text = out.clusterReady
        ? Words::tr("ready, %1 of %n peer|ready, %1 of %n peers", nullptr, out.membersExpected)
        : Words::tr("settling, %1 of %n peer|settling, %1 of %n peers", nullptr, out.membersExpected);
    out.stateText = filled(text, {std::to_string(out.members)});
    viewWait(slot, out);
}

/// Marks gossip links between Alertmanagers of which neither lists the other as a peer. Every pair has a link, peered
/// or not.
void SessionView::markStrangers(Snapshot& out) const
{
    std::set<std::pair<std::string, std::string>> known; // (node, peer)
    for (const auto& node : out.nodes) {
        const bool answers = node.kind == NodeKind::Alertmanager && m_fleet.isUp(node.name);
        const auto* status = answers ? said(node.name, "/api/v2/status") : nullptr;
        for (std::size_t i = 0; status && i < status->json["cluster"]["peers"].size(); ++i) {
            const auto address = status->json["cluster"]["peers"].at(i)["address"].text();
            const auto peer =
                std::ranges::find(out.nodes, address.substr(0, address.rfind(':')), &NodeView::ownAddress);
            if (peer != out.nodes.end())
                known.emplace(node.name, peer->name);
        }
    }
    for (auto& link : out.links)
        link.areStrangers = link.layer == LinkLayer::Gossip && !known.contains({link.from, link.to}) &&
            !known.contains({link.to, link.from});
}

/// Adds a node for each external Alertmanager that joined by gossip, with links from the nodes that list it as a peer.
void SessionView::addGuests(Snapshot& out) const
{
    const auto own = out.nodes.size();
    for (std::size_t i = 0; i < own; ++i) {
        const auto name = out.nodes[i].name;
        const auto* status =
            out.nodes[i].kind == NodeKind::Alertmanager && m_fleet.isUp(name) ? said(name, "/api/v2/status") : nullptr;
        const auto* peers = status ? &status->json["cluster"]["peers"] : nullptr;
        for (std::size_t p = 0; peers && p < peers->size(); ++p) {
            const std::string address{peers->at(p)["address"].text()};
            if (!isGuest(address))
                continue;
            const auto known =
                std::any_of(out.nodes.begin(), out.nodes.end(), [&](const NodeView& n) { return n.name == address; });
            if (!known) {
                auto& guest = out.nodes.emplace_back();
                guest.name = address;
                guest.kind = NodeKind::Alertmanager;
                guest.state = NodeState::Running;
                guest.isGuest = true;
                guest.stateText = Words::tr("not part of the lab");
                guest.stateSince = out.now;
                guest.position = static_cast<int>(p);
            }
            out.links.push_back({.from = name, .to = address, .layer = LinkLayer::Gossip});
        }
    }
}

void SessionView::viewWait(const Fleet::Slot& slot, NodeView& out) const
{
    namespace detail = session_view_detail;
    const auto* member = m_deliveries.member(slot.spec->name);
    const auto* wait = member ? detail::openWait(*member, m_world.now()) : nullptr;
    if (!wait)
        return viewCommand(slot, out);
    const auto whole = wait->fieldNumber("wait");
    const auto left = whole - seconds(m_world.now() - wait->at);
    out.badge = filled(Words::tr("waits %1 s, %2 left"), {detail::shortSeconds(whole), detail::shortSeconds(left)});
    out.badgeKind = "pending";
    out.waitFraction = std::clamp(1 - left / whole, 0.0, 1.0);
}

/// Sets the badge to how this Alertmanager handled the newest alert. Until it has decided about the resolution, the
/// decision about the firing alert is shown.
void SessionView::viewCommand(const Fleet::Slot& slot, NodeView& out) const
{
    namespace detail = session_view_detail;
    const auto& name = slot.spec->name;
    const detail::Subject newest{.alertname = m_newest.alertname(), .instance = m_newest.instance()};
    auto since = std::max(slot.startedEvent, m_newest.resolved());
    const auto* decided = m_newest.resolved() != 0 ? detail::decidedAfter(m_events, name, since, newest) : nullptr;
    if (!decided) {
        since = std::max(slot.startedEvent, m_newest.firing());
        decided = detail::decidedAfter(m_events, name, since, newest);
    }
    const auto* sent = detail::lastAfter(m_events, kind::notificationSent, name, since);
    const bool hasSentSince = sent && (!decided || decided->id < sent->id);
    // A node that has notified may deduplicate at later flushes. It must not be shown as staying quiet for that.
    const bool hasSent = hasSentSince || (sent && newest.fits(detail::subjectOf(*sent)));
    if (decided && decided->reason == reason::deduplicated && !hasSent) {
        out.badge = Words::tr("stays quiet");
        out.badgeKind = "gossip";
    } else if (decided && decided->reason == reason::silenced && !hasSentSince && out.silencesActive > 0) {
        out.badge = Words::tr("silenced");
        out.badgeKind = "gossip";
    } else if (sent) {
        out.badge = sent->fieldText("status") == "resolved"
            ? filled(Words::tr("sent %1, last “resolved”"), {std::to_string(out.notificationsSent)})
            : Words::tr("sent %n notification|sent %n notifications", nullptr, out.notificationsSent);
        out.badgeKind = "notification";
    } else if (out.alertsFiring > 0) {
        const bool isOlder = m_newest.resolved() == 0 && m_newest.firing() != 0 && !m_newest.isKnownTo(name);
        out.badge = isOlder ? Words::tr("%n older alert|%n older alerts", nullptr, out.alertsFiring)
                            : Words::tr("%n alert|%n alerts", nullptr, out.alertsFiring);
        out.badgeKind = "alert";
    } else if (out.silencesActive > 0) {
        out.badge = Words::tr("%n silence|%n silences", nullptr, out.silencesActive);
        out.badgeKind = "gossip";
    }
}

void SessionView::viewPrometheus(const Fleet::Slot& slot, NodeView& out)
{
    namespace detail = session_view_detail;
    const auto& name = slot.spec->name;
    if (const auto* targets = said(name, "/api/v1/targets")) {
        const auto& active = targets->json["data"]["activeTargets"];
        out.targetsTotal = static_cast<int>(active.size());
        auto& up = m_targetsUp[name];
        if (up.version != targets->version) {
            up = {.version = targets->version, .count = 0};
            for (std::size_t i = 0; i < active.size(); ++i)
                up.count += active.at(i)["health"].text() == "up";
        }
        out.targetsUp = up.count;
    }
    out.stateText = filled(Words::tr("%1 of %n target up|%1 of %n targets up", nullptr, out.targetsTotal),
        {std::to_string(out.targetsUp)});
    said(name, "/api/v1/rules"); // polled only so that snapshots store the response
    const auto* alerts = said(name, "/api/v1/alerts");
    if (!alerts)
        return;
    const auto& list = alerts->json["data"]["alerts"];
    for (std::size_t i = 0; i < list.size(); ++i) {
        const auto state = list.at(i)["state"].text();
        out.alertsPending += state == "pending";
        out.alertsFiring += state == "firing";
    }
    // The lab may pause at the event itself, before the next poll, so correct the counts from the trace.
    const auto isNews = [&](const char* kind) {
        const auto* event = m_events.last(kind, [&](const Event& e) { return e.node == name; });
        return event && event->at > alerts->askedAt;
    };
    if (out.alertsPending > 0 && isNews(kind::alertFiring)) {
        --out.alertsPending;
        ++out.alertsFiring;
    } else if (list.size() == 0 && isNews(kind::alertPending)) {
        ++out.alertsPending;
    }
    if (out.alertsFiring > 0) {
        out.badge = Words::tr("%n alert firing|%n alerts firing", nullptr, out.alertsFiring);
        out.badgeKind = "alert";
    } else if (out.alertsPending > 0) {
        const auto* pending = m_events.last(kind::alertPending, [&](const Event& e) { return e.node == name; });
        out.badge = !pending ? Words::tr("%n alert pending|%n alerts pending", nullptr, out.alertsPending)
                             : filled(Words::tr("%n pending for %1 s", "alerts", out.alertsPending),
                                   {detail::shortSeconds(std::floor(seconds(m_world.now() - pending->at)))});
        out.badgeKind = "pending";
    }
}

void SessionView::viewReceiver(const Fleet::Slot& slot, NodeView& out)
{
    out.stateText = out.trouble.empty() ? Words::tr("ready") : out.trouble;
    said(slot.spec->name, "/api/notifications"); // polled only so that snapshots store the response
    const auto* last = m_judge.last(slot.spec->name);
    if (!last)
        return;
    const auto count = std::to_string(out.notificationsSent);
    if (explain::isUnwanted(last->kind))
        out.badge = filled(Words::tr("received %1, last: %2"), {count, explain::wordOf(last->kind)});
    else if (last->saysResolved)
        out.badge = filled(Words::tr("received %1, last “resolved”"), {count});
    else
        out.badge = Words::tr("received %n", "notifications", out.notificationsSent);
    out.badgeKind = "notification";
}

} // namespace halab::lab
