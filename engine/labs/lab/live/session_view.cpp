#include "lab/live/session_view.h"

#include "alertmanager/defaults.h"
#include "alertmanager/server.h"
#include "alertmanager/silence/silences.h"
#include "base/clock_text.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/kubernetes/controller.h"
#include "cluster/nodes/live_addresses.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/release.h"
#include "cluster/nodes/store.h"
#include "host/vocabulary.h"
#include "lab/live/alert_badges.h"
#include "lab/loading/theory.h"
#include "lab/words/join_attempts.h"
#include "prometheus/server.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <ranges>
#include <set>

namespace halab::lab {

namespace {

/// Returns a text that says who stopped, killed or paused a node, such as "stopped by you, 01:48". Commands from a
/// step's automatic solution are shown as "by the lab", because the node's card has no space for a longer text.
std::string nodeFaultText(NodeState state, const std::string& actor, Duration when)
{
    if (actor == actorName(Actor::Kubernetes))
        return state == NodeState::Killed ? I18n::tr("killed by Kubernetes") : I18n::tr("stopped by Kubernetes");
    const bool byStudent = actor == "student";
    const auto text = state == NodeState::Killed
        ? (byStudent ? I18n::tr("killed by you, %1") : I18n::tr("killed by the lab, %1"))
        : state == NodeState::Paused
        ? (byStudent ? I18n::tr("paused by you, %1") : I18n::tr("paused by the lab, %1"))
        : (byStudent ? I18n::tr("stopped by you, %1") : I18n::tr("stopped by the lab, %1"));
    return formatText(text, {formatClock(when)});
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
bool carriesResponses(const LinkView& link) { return link.layer != LinkLayer::Gossip; }

bool isDegraded(const LinkFaults& faults)
{
    return faults.delay > Duration::zero() || faults.jitter > Duration::zero() || faults.loss > 0 ||
        faults.duplication > 0;
}

/// Returns the port of `target` that `link` connects to. A receiver with only mail aliases is reached on its mail port.
std::uint16_t targetPortOf(const LinkView& link, const NodeSpec& target)
{
    const auto otherPort = kindOf(target.kind).secondaryPort;
    const auto aliases = link.layer == LinkLayer::Notification ? aliasesOf(target) : std::vector<HostAlias>{};
    const bool isMail = !aliases.empty() &&
        std::ranges::all_of(aliases, [&](const HostAlias& alias) { return alias.inside == otherPort; });
    return link.layer == LinkLayer::Gossip || isMail ? otherPort : target.webPort;
}

/// Describes the HTTP response delay or status code injected into a node, e.g. "answers 503 after 20s". Returns an
/// empty string if the node has no such fault, or if the fault is hidden from the student.
std::string responseFaultText(const Fleet::NodeSlot& slot)
{
    const auto delay = slot.responseDelay.value_or(Duration::zero());
    const int status = slot.responseStatus.value_or(0);
    if (slot.isResponseFaultHidden || (delay == Duration::zero() && status == 0))
        return {};
    if (status == 0)
        return formatText(I18n::tr("answers after %1"), {formatDuration(delay)});
    const auto text = delay == Duration::zero() ? I18n::tr("answers %1") : I18n::tr("answers %1 after %2");
    return formatText(text, {std::to_string(status), formatDuration(delay)});
}

/// Returns who cut or degraded the link and when, e.g. "cut by you, 01:48".
std::string linkFaultText(const LinkView& link, const EventLog& events, Time start)
{
    const auto* change = events.last(kind::linkChanged, [&](const Event& e) {
        const auto from = field::from(e), to = field::to(e);
        return !e.field("place") &&
            ((from == link.from && to == link.to) || (carriesResponses(link) && from == link.to && to == link.from));
    });
    if (!change)
        return link.cut ? I18n::tr("cut") : I18n::tr("degraded");
    const bool byStudent = field::isByStudent(*change);
    const auto text = link.cut ? (byStudent ? I18n::tr("cut by you, %1") : I18n::tr("cut by the lab, %1"))
                               : (byStudent ? I18n::tr("degraded by you, %1") : I18n::tr("degraded by the lab, %1"));
    return formatText(text, {formatClock(change->at - start)});
}

/// Returns the last event of `kind` on `node` after `since`, or nullptr.
const Event* findLastEventAfter(const EventLog& events, std::string_view kind, const std::string& node, EventId since)
{
    const auto* last = events.last(kind, [&](const Event& e) { return e.node == node; });
    return last && last->id > since ? last : nullptr;
}

/// Returns true if the series of the servers that write to `store` differ only in the label by which it merges them.
bool mergesItsServers(const Fleet::NodeSlot& store, const std::vector<LinkView>& links)
{
    const auto replicaLabel = findMergedLabel(store.startArguments);
    std::set<std::map<std::string, std::string>> written, read;
    for (const auto& link : links) {
        if (link.layer != LinkLayer::Write || link.to != store.spec->name)
            continue;
        auto labels = link.externalLabels;
        written.insert(labels);
        labels.erase(replicaLabel);
        read.insert(std::move(labels));
    }
    return written.size() > 1 && read.size() == 1;
}

/// Returns NodeView::settingsText.
std::string describeShownSettings(
    const Fleet::NodeSlot& slot, const Exercise& exercise, const std::vector<LinkView>& links)
{
    std::string out;
    const auto add = [&](const std::string& text) { out += (out.empty() ? "" : " · ") + text; };
    if (!slot.startArguments.empty() && exercise.showsInAnyStep(&TopologyDisplayOptions::releases))
        if (const auto release = releaseNameOf(slot.spec->kind, slot.startArguments); !release.empty())
            add("v" + release);
    if (!exercise.showsInAnyStep(&TopologyDisplayOptions::externalLabels))
        return out;
    const auto write = std::ranges::find_if(
        links, [&](const LinkView& link) { return link.layer == LinkLayer::Write && link.from == slot.spec->name; });
    if (write == links.end())
        return out;
    for (const auto& [name, value] : write->externalLabels)
        add(name + "=\"" + value + '"');
    if (write->externalLabels.empty())
        add(I18n::tr("no external labels"));
    constexpr std::size_t bytesMax = 40; // the card grows with its text
    return out.size() <= bytesMax ? out : I18n::tr("has external labels");
}

/// Returns the number of active silences in an Alertmanager's snapshot file, or NodeView::unknown if it is damaged.
int countSilencesOnDisk(const Fleet::NodeSlot& slot, Time now)
{
    constexpr std::string_view flag = "--storage.path=";
    std::string folder = "data";
    for (const auto& argument : slot.spec->arguments)
        if (argument.starts_with(flag))
            folder = argument.substr(flag.size());
    const auto bytes = slot.host->disk().read(folder + "/silences");
    return bytes ? alertmanager::Silences::countActiveIn(*bytes, now).value_or(NodeView::unknown) : 0;
}

/// Returns true if the last step that asks for a hidden cause has passed.
bool hasPassedDiagnosis(const Exercise& exercise, const EventLog& events)
{
    const auto last = std::ranges::find_if(
        exercise.steps | std::views::reverse, [](const Step& step) { return step.kind.hidesCause; });
    return last != exercise.steps.rend() &&
        events.last(kind::stepPassed, [&](const Event& event) { return event.fieldText("step") == last->id; });
}

bool servesTls(const NodeSpec& node)
{
    return std::ranges::any_of(node.files, [](const auto& file) { return file.second.contains("tls_server_config"); });
}

} // namespace

SessionView::SessionView(World& world, Time startedAt, const Evidence& evidence, const Fleet& fleet,
    const LinkFaultController& wires, Poller& poller)
    : m_world(world)
    , m_evidence(evidence)
    , m_exercise(evidence.exercise())
    , m_events(evidence.events())
    , m_fleet(fleet)
    , m_wires(wires)
    , m_poller(poller)
    , m_startedAt(startedAt)
    , m_links(wiringOf(m_exercise))
{
}

void SessionView::onEvent(const Event& event)
{
    m_traffic.add(event);
    m_model.add(event);
    if (event.kind == kind::nodeStarted)
        std::erase_if(m_failedJoins, [&](const auto& entry) { return entry.first.first == event.node; });
    if (const auto address = event.kind == kind::memberJoined ? event.fieldText("address") : ""; !address.empty())
        m_failedJoins.erase({event.node, address.substr(0, address.rfind(':'))});
    if (m_exercise.showsInAnyStep(&TopologyDisplayOptions::joins))
        for (const auto& address : findFailedJoins(event))
            ++m_failedJoins[{event.node, address}];
    if (event.kind == kind::nodeStarted || (event.kind == kind::configReloaded && event.fieldBool("ok")))
        rebuildLinksFrom(event.node);
}

/// Recomputes the outgoing links of `node` after it has loaded its configuration.
void SessionView::rebuildLinksFrom(const std::string& node)
{
    const auto currentLinks = wiringOf(withNamesForLiveAddresses(m_exercise, m_world));
    std::vector<LinkView> out;
    for (const auto& spec : m_exercise.nodes) {
        const auto& sourceLinks = spec.name == node ? currentLinks : m_links;
        std::ranges::copy_if(
            sourceLinks, std::back_inserter(out), [&](const LinkView& link) { return link.from == spec.name; });
    }
    m_links = std::move(out);
    m_model.retainLinks(m_links);
}

const ApiResponse* SessionView::latestResponse(const std::string& node, const std::string& path) const
{
    // These intervals apply while the lab is idle and no check needs the path. An event of the node causes a poll at
    // once. Alerts and silences can end without an event, and real programs report few events.
    constexpr std::chrono::seconds shortInterval{2}, longInterval{10};
    const bool changesSilently = path == "/api/v2/alerts" || path == "/api/v2/silences" || m_world.programs();
    if (!isSimulated())
        m_poller.keep(node, path, changesSilently ? shortInterval : longInterval);
    return m_poller.known(node, path);
}

void SessionView::keepPolling()
{
    constexpr auto pollInterval = std::chrono::seconds{15};
    for (const auto& slot : m_fleet.slots()) {
        for (const auto* path : kindOf(slot.spec->kind).polledPaths)
            m_poller.keep(slot.spec->name, path, pollInterval);
    }
}

Snapshot SessionView::snapshot()
{
    Snapshot out;
    out.serial = ++m_snapshotSerial;
    out.timing = m_exercise.timing;
    out.seed = m_evidence.seed();
    out.speed = m_world.speed();
    out.clockBehind = m_world.pace().behind;
    out.startedAt = m_startedAt;
    out.now = m_world.now();
    m_nextTimedChange = Time::max();
    for (const auto& slot : m_fleet.slots())
        out.nodes.push_back(nodeView(slot));
    if (m_exercise.isCluster())
        markHealthyHeartbeats(out.nodes);
    if (const auto* controller = m_fleet.controller())
        for (auto& node : out.nodes)
            controller->annotateNodeView(node);
    const auto showsCountdown = [](const NodeView& node) { // a wait for the peers, or a pod's back-off
        return node.waitFraction >= 0 || (node.pod && node.state != NodeState::Running);
    };
    if (std::ranges::any_of(out.nodes, showsCountdown))
        m_nextTimedChange = out.now;
    out.links = m_links;
    markUnpeeredLinks(out);
    markFailedJoins(out);
    const bool tracesGossip = m_evidence.tells(kind::gossipReceive); // the real programs do not report their packets
    for (auto& link : out.links)
        if (link.layer != LinkLayer::Scrape && (link.layer != LinkLayer::Gossip || tracesGossip))
            link.delivery = m_model.isArriving(link, out.now) ? LinkDelivery::Arriving : LinkDelivery::None;
    addGuests(out);
    const bool isOpenChallenge = m_exercise.goal() && m_events.of(kind::labFinished).empty();
    for (auto& link : out.links) {
        if (isOpenChallenge) // the mistakes in its files are for the student to find
            link.wrongPort = 0;
        fillLinkFaults(link);
        link.messagesPerSecond = m_traffic.perSecond(link, out.now);
    }
    out.site = m_fleet.site();
    out.responses = m_poller.answers();
    out.eventsDropped = m_events.dropped();
    return out;
}

void SessionView::fillLinkFaults(LinkView& link) const
{
    if (const auto cutOffName = m_fleet.cutOffBetween(link.from, link.to); !cutOffName.empty()) {
        link.cut = true;
        link.fault = formatText(I18n::tr("%1 is cut off"), {cutOffName});
        return;
    }
    // The session reveals hidden faults at its next tick, but the lab may pause at the end of the diagnosis.
    const auto shownFaults = [this](const std::string& from, const std::string& to) {
        return hasPassedDiagnosis(m_exercise, m_events) ? m_world.links().asSet(from, to)
                                                        : m_wires.visibleFaults(from, to);
    };
    const auto forward = shownFaults(link.from, link.to);
    const auto reverse = carriesResponses(link) ? shownFaults(link.to, link.from) : LinkFaults(forward);
    if (forward.isHealthy() && reverse.isHealthy())
        return;
    const auto* target = m_exercise.node(link.to);
    const Flow flow{.toPort = target ? targetPortOf(link, *target) : std::uint16_t{0}};
    link.blockedTraffic = describeBlockedTraffic(describeBlockedTraffic(forward).empty() ? reverse : forward);
    const bool hasOnlyUdp = link.layer == LinkLayer::Gossip && forward.stops(flow) &&
        !forward.stops({.isUdp = true, .toPort = flow.toPort});
    link.cut = !hasOnlyUdp && (forward.stops(flow) || reverse.stops(flow));
    link.isOneWay = forward.stops(flow) != reverse.stops(flow);
    const bool hasDegradation = isDegraded(forward) || isDegraded(reverse);
    link.degraded =
        !link.cut && (hasDegradation || hasOnlyUdp || (link.layer == LinkLayer::Gossip && forward.blocksUdp));
    if (forward.cut || reverse.cut || (link.degraded && hasDegradation))
        link.fault = linkFaultText(link, m_events, m_startedAt);
    else if (link.cut || link.degraded)
        link.fault = formatText(I18n::tr("%1 blocked", "UDP, port 9094"), {link.blockedTraffic});
}

std::string SessionView::lifecycleText(const Fleet::NodeSlot& slot) const
{
    if (m_fleet.isOff(slot.spec->machine))
        return I18n::tr("its machine is off");
    switch (slot.state) {
    case NodeState::Starting:
        return slot.isReplayingWal ? I18n::tr("WAL replay") : I18n::tr("starting");
    case NodeState::Stopping:
        return I18n::tr("stopping");
    case NodeState::Stopped:
        if (slot.changedBy.empty())
            return I18n::tr("not started");
        [[fallthrough]];
    case NodeState::Killed:
    case NodeState::Paused:
        return nodeFaultText(slot.state, slot.changedBy, slot.stateSince - m_startedAt);
    case NodeState::Failed:
        return formatText(I18n::tr("did not start: %1"), {slot.error});
    default:
        return {};
    }
}

std::string SessionView::withPublishedAddresses(std::string command) const
{
    if (isSimulated()) // the command can only be meant for a real cluster, with the default ports
        return command;
    for (const auto& port : m_world.ports()) {
        const auto* spec = m_exercise.node(port.host);
        if (!spec || !spec->publish.contains(port.port) || spec->publish.at(port.port) == port.published)
            continue;
        const auto defaultAddress = "127.0.0.1:" + std::to_string(spec->publish.at(port.port));
        const auto actualAddress =
            port.published != 0 ? "127.0.0.1:" + std::to_string(port.published) : port.actual.toString();
        replaceAll(command, defaultAddress, actualAddress);
    }
    return command;
}

std::string SessionView::webUrlOf(const Fleet::NodeSlot& slot) const
{
    NodeView view;
    fillAddress(slot, view);
    return view.webUrl;
}

void SessionView::fillAddress(const Fleet::NodeSlot& slot, NodeView& out) const
{
    out.address = slot.spec->name + ":" + std::to_string(slot.spec->webPort);
    if (isSimulated()) {
        out.addressNote = I18n::tr("simulated: not reachable from outside");
        return;
    }
    for (const auto& port : m_world.ports()) {
        if (port.host != slot.spec->name || port.port != slot.spec->webPort)
            continue;
        out.address = port.published != 0 ? "127.0.0.1:" + std::to_string(port.published) : port.actual.toString();
        const bool isRemapped = port.published != 0 && port.published != port.port; // it may look like the gossip port
        out.addressNote = port.note.empty() && isRemapped
            ? formatText(I18n::tr("other nodes: web port %1"), {std::to_string(port.port)})
            : port.note;
        if (m_fleet.isUp(slot.spec->name))
            out.webUrl = (servesTls(*slot.spec) ? "https://" : "http://") + out.address + webPathOf(*slot.spec) + "/";
        return;
    }
}

NodeView SessionView::nodeView(const Fleet::NodeSlot& slot)
{
    NodeView out;
    out.name = slot.spec->name;
    out.kind = slot.spec->kind;
    out.state = slot.state;
    out.stateSince = slot.stateSince;
    out.standsInFor = slot.spec->plays;
    out.machine = slot.spec->machine;
    out.hasVolume = slot.spec->hasVolume;
    out.mayShareMachine = slot.spec->mayShareMachine;
    out.receiverFault = responseFaultText(slot);
    // A clock that the exercise itself has set is for the student to find.
    const auto* skew = m_events.last(kind::nodeSkewed, [&](const Event& e) { return e.node == out.name; });
    if (skew &&
        (field::actor(*skew) == actorName(Actor::Student) || field::actor(*skew) == actorName(Actor::Solve) ||
            hasPassedDiagnosis(m_exercise, m_events)))
        out.clockSkew = std::chrono::round<Duration>(std::chrono::duration<double>(skew->fieldNumber("by_seconds")));
    fillAddress(slot, out);
    out.ownAddress = slot.host->network().ownAddress().toString();
    const auto totals = m_model.notifications().totalsOf(out.name);
    out.notificationsSent = out.kind == NodeKind::Receiver ? totals.received : totals.sent;
    out.notificationsFiring = totals.receivedFiring;
    if (out.kind == NodeKind::Alertmanager && m_exercise.showsInAnyStep(&TopologyDisplayOptions::disk))
        out.silencesOnDisk = countSilencesOnDisk(slot, m_world.now());
    out.settingsText = describeShownSettings(slot, m_exercise, m_links);
    if (out.kind == NodeKind::Prometheus || out.kind == NodeKind::Alertmanager)
        fillAlerts(slot, out);
    if (slot.state != NodeState::Running) {
        out.stateText = lifecycleText(slot);
        return out;
    }
    if (out.kind == NodeKind::Store)
        out.mergesReplicas = mergesItsServers(slot, m_links);
    switch (slot.spec->kind) {
    case NodeKind::Alertmanager:
        fillAlertmanagerView(slot, out);
        break;
    case NodeKind::Prometheus:
        fillPrometheusView(slot, out);
        break;
    case NodeKind::Receiver:
        fillReceiverView(slot, out);
        break;
    default:
        out.stateText = I18n::tr("ready");
        break;
    }
    return out;
}

void SessionView::fillAlertmanagerView(const Fleet::NodeSlot& slot, NodeView& out)
{
    const auto& name = slot.spec->name;
    for (const auto& other : m_fleet.slots()) // a node that has never run is not missing
        out.membersExpected += other.spec->kind == NodeKind::Alertmanager && other.startedEvent != 0;
    const auto* status = latestResponse(name, "/api/v2/status");
    if (status) {
        const auto& cluster = status->json["cluster"];
        std::set<std::string> members; // By address: a restarted peer has two names until the old one is declared dead.
        for (std::size_t i = 0; i < cluster["peers"].size(); ++i)
            if (const std::string address{cluster["peers"].at(i)["address"].text()};
                !m_evidence.isGuest(address) && !m_fleet.isFormerAddress(address))
                members.insert(address);
        out.members = static_cast<int>(members.size());
        out.clusterReady = cluster["status"].text() == "ready";
        for (std::size_t i = 0; i < cluster["peers"].size(); ++i) {
            if (cluster["peers"].at(i)["name"].text() == cluster["name"].text())
                out.position = static_cast<int>(i);
        }
        if (out.position >= 0)
            out.peerWaitSeconds = out.position *
                seconds(flagOf(slot.startArguments, "cluster.peer-timeout").value_or(alertmanager::defaultPeerTimeout));
    }
    // A node that has just been resumed has not answered yet, but it has settled before.
    const bool isReadyWithoutAnswer =
        !status && findLastEventAfter(m_events, kind::clusterSettled, name, slot.startedEvent);
    if (!out.clusterReady && !isReadyWithoutAnswer)
        out.state = NodeState::Settling;
    if (const auto* silences = latestResponse(name, "/api/v2/silences")) {
        out.silencesActive = countState(silences->json, "active");
        out.silencesExpired = countState(silences->json, "expired");
    }
    const auto text = out.clusterReady
        ? I18n::tr("ready, %1 of %n peer|ready, %1 of %n peers", nullptr, out.membersExpected)
        : I18n::tr("settling, %1 of %n peer|settling, %1 of %n peers", nullptr, out.membersExpected);
    out.stateText = isReadyWithoutAnswer ? I18n::tr("ready") : formatText(text, {std::to_string(out.members)});
    fillAlertmanagerBadge(
        out, m_world.now(), findLastEventAfter(m_events, kind::notificationSent, name, slot.startedEvent));
}

/// Sets `areNotPeers` on a gossip link if neither Alertmanager lists the other as a peer. The snapshot has a gossip
/// link for every pair of Alertmanagers, even if they are not peers.
void SessionView::markUnpeeredLinks(Snapshot& out) const
{
    std::set<std::pair<std::string, std::string>> peerings; // (node, peer)
    for (const auto& node : out.nodes) {
        const bool isRunningAlertmanager = node.kind == NodeKind::Alertmanager && m_fleet.isUp(node.name);
        const auto* status = isRunningAlertmanager ? latestResponse(node.name, "/api/v2/status") : nullptr;
        for (std::size_t i = 0; status && i < status->json["cluster"]["peers"].size(); ++i) {
            const auto address = status->json["cluster"]["peers"].at(i)["address"].text();
            const auto peer =
                std::ranges::find(out.nodes, address.substr(0, address.rfind(':')), &NodeView::ownAddress);
            if (peer != out.nodes.end())
                peerings.emplace(node.name, peer->name);
        }
    }
    for (auto& link : out.links)
        link.areNotPeers = link.layer == LinkLayer::Gossip && !peerings.contains({link.from, link.to}) &&
            !peerings.contains({link.to, link.from});
}

/// Marks the gossip links along which a running Alertmanager has tried in vain to join one that is down.
void SessionView::markFailedJoins(Snapshot& out) const
{
    for (auto& link : out.links) {
        const auto peer = std::ranges::find(out.nodes, link.to, &NodeView::name);
        if (link.layer != LinkLayer::Gossip || peer == out.nodes.end() || !m_fleet.isUp(link.from) ||
            m_fleet.isUp(link.to))
            continue;
        if (const auto failed = m_failedJoins.find({link.from, peer->ownAddress}); failed != m_failedJoins.end())
            link.deadEnd = I18n::tr("%n join failed|%n joins failed", nullptr, failed->second);
    }
}

/// Adds a node for each external Alertmanager that joined by gossip, with links from the nodes that list it as a peer.
void SessionView::addGuests(Snapshot& out) const
{
    const auto labNodeCount = out.nodes.size();
    for (std::size_t i = 0; i < labNodeCount; ++i) {
        const auto name = out.nodes[i].name;
        const auto* status = out.nodes[i].kind == NodeKind::Alertmanager && m_fleet.isUp(name)
            ? latestResponse(name, "/api/v2/status")
            : nullptr;
        const auto* peers = status ? &status->json["cluster"]["peers"] : nullptr;
        for (std::size_t p = 0; peers && p < peers->size(); ++p) {
            const std::string address{peers->at(p)["address"].text()};
            if (!m_evidence.isGuest(address))
                continue;
            if (!std::ranges::contains(out.nodes, address, &NodeView::name)) {
                auto& guest = out.nodes.emplace_back();
                guest.name = address;
                guest.kind = NodeKind::Alertmanager;
                guest.state = NodeState::Running;
                guest.isGuest = true;
                guest.stateText = I18n::tr("not part of the lab");
                guest.stateSince = out.now;
                guest.position = static_cast<int>(p);
            }
            out.links.push_back({.from = name, .to = address, .layer = LinkLayer::Gossip});
        }
    }
}

void SessionView::fillAlerts(const Fleet::NodeSlot& slot, NodeView& out)
{
    if (!slot.node || slot.state == NodeState::Stopped) {
        out.alerts.emplace();
        return;
    }
    if (isZero(m_steadyEpoch))
        m_steadyEpoch = m_world.now() - slot.host->clock().elapsed();
    const bool isPrometheus = out.kind == NodeKind::Prometheus, isRunning = slot.state == NodeState::Running;
    const auto* response =
        isRunning ? latestResponse(out.name, isPrometheus ? "/api/v1/alerts" : "/api/v2/alerts") : nullptr;
    const json::Value noResponse;
    const auto& polled = response ? response->json : noResponse;
    auto own = isPrometheus ? prometheus::heldAlertsOf(*slot.node, slot.skew)
                            : alertmanager::heldAlertsOf(*slot.node, m_steadyEpoch, slot.skew);
    for (auto& alert : out.alerts.emplace(own ? std::move(*own) : parseApiAlerts(polled))) {
        if (!isZero(alert.expiry.end) && !alert.isResolved)
            m_nextTimedChange = std::min(m_nextTimedChange, alert.expiry.end);
        // Each resend restarts this timer, which would fill recordings and the timeline's memory.
        if (!m_exercise.showsInAnyStep(&TopologyDisplayOptions::expiry))
            alert.expiry = {};
    }
    if (isRunning)
        countHeldAlerts(out, polled);
}

void SessionView::fillPrometheusView(const Fleet::NodeSlot& slot, NodeView& out)
{
    const auto& name = slot.spec->name;
    const auto* targets = latestResponse(name, "/api/v1/targets");
    const auto counts = prometheus::countTargetsOf(*slot.node);
    if (counts) {
        out.targetsUp = counts->up;
        out.targetsTotal = counts->total;
    } else if (targets) {
        const auto& active = targets->json["data"]["activeTargets"];
        out.targetsTotal = static_cast<int>(active.size());
        for (std::size_t i = 0; i < active.size(); ++i)
            out.targetsUp += active.at(i)["health"].text() == "up";
    }
    const bool isDiscovering = counts ? counts->isDiscovering : targets == nullptr;
    out.stateText = out.targetsTotal == 0
        ? (isDiscovering ? I18n::tr("finding its targets") : I18n::tr("no targets known"))
        : formatText(I18n::tr("%1 of %n target up|%1 of %n targets up", nullptr, out.targetsTotal),
              {std::to_string(out.targetsUp)});
    if (counts && counts->total > 0 && counts->scraped == 0)
        out.stateText = I18n::tr("no scrape yet");
    latestResponse(name, "/api/v1/rules"); // polled only so that snapshots store the response
    m_nextTimedChange = std::min(m_nextTimedChange, fillPrometheusBadge(out, m_world.now()));
    if (m_exercise.isCluster() && out.alertsFiring == 1 && prometheus::firesOnlyHeartbeats(*slot.node)) {
        out.badge = I18n::tr("only the heartbeat");
        out.badgeKind = "ok";
    }
}

void SessionView::fillReceiverView(const Fleet::NodeSlot& slot, NodeView& out)
{
    out.stateText = out.receiverFault.empty() ? I18n::tr("ready") : out.receiverFault;
    latestResponse(slot.spec->name, "/api/notifications"); // polled only so that snapshots store the response
    const auto* last = m_model.notifications().last(slot.spec->name);
    if (!last)
        return;
    const auto count = std::to_string(out.notificationsSent);
    if (tracking::isUnwanted(last->kind))
        out.badge = formatText(I18n::tr("received %1, last: %2"), {count, tracking::notificationKindText(last->kind)});
    else if (last->saysResolved)
        out.badge = formatText(I18n::tr("received %1, last “resolved”"), {count});
    else
        out.badge = I18n::tr("received %n", "notifications", out.notificationsSent);
    out.badgeKind = "notification";
}

} // namespace halab::lab
