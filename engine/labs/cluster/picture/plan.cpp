#include "cluster/picture/plan.h"

#include "alertmanager/notify/truncate.h"
#include "base/display_escape.h"
#include "base/i18n.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/wiring.h"
#include "cluster/picture/columns.h"
#include "exercise/exercise.h"
#include "exercise/snapshot.h"

#include <algorithm>
#include <ranges>
#include <tuple>

namespace halab::lab {

bool actsAsScrapeTarget(const Snapshot& snapshot, const NodeView& node)
{
    const auto hasIncomingLink = [&](LinkLayer layer) {
        return std::ranges::any_of(
            snapshot.links, [&](const auto& link) { return link.layer == layer && link.to == node.name; });
    };
    return node.kind == NodeKind::Receiver && hasIncomingLink(LinkLayer::Scrape) &&
        !hasIncomingLink(LinkLayer::Notification);
}

std::string receiverRouteOf(const Snapshot& snapshot, const NodeView& node)
{
    constexpr std::size_t lengthMax = 26;
    for (const auto& link : snapshot.links)
        if (link.to == node.name && !link.routeText.empty())
            return escapeLineForDisplay(alertmanager::truncateInRunes(link.routeText, lengthMax).text);
    return {};
}

std::string receiverTitleOf(const Snapshot& snapshot, const NodeView& node)
{
    constexpr std::size_t titleMax = 40;
    for (const auto& link : snapshot.links)
        if (!node.standsInFor.empty() && link.to == node.name && !link.receivers.empty())
            return link.receivers == node.name ? "" : alertmanager::truncateInRunes(link.receivers, titleMax).text;
    return {};
}

Snapshot staticSnapshotOf(const Exercise& exercise)
{
    Snapshot out;
    const auto groups = peerGroupsOf(exercise.nodes);
    for (const auto& spec : exercise.nodes) {
        auto& node = out.nodes.emplace_back();
        node.name = spec.name;
        node.kind = spec.kind;
        node.state = NodeState::Running;
        node.stateText = kindOf(spec.kind).displayName;
        node.standsInFor = spec.plays;
        if (spec.kind == NodeKind::Alertmanager)
            node.members =
                int(std::ranges::count(groups, groups.at(spec.name), [](const auto& entry) { return entry.second; }));
        node.machine = spec.machine;
        node.hasVolume = spec.hasVolume;
        node.mayShareMachine = spec.mayShareMachine;
        node.isInvented = spec.isInvented;
    }
    const auto site = exercise.site.completedBy(exercise.nodes);
    for (const auto& machine : site.machines)
        out.site.machines.push_back({.name = machine.name, .zone = machine.zone});
    for (const auto& zone : site.zones)
        out.site.zones.push_back({.name = zone});
    out.links = wiringOf(exercise);
    for (auto& link : out.links)
        link.areNotPeers = link.layer == LinkLayer::Gossip && groups.at(link.from) != groups.at(link.to);
    out.guide.isCluster = exercise.isCluster();
    return out;
}

namespace picture {

namespace {

/// Up to this many targets get their own cards, because the steps of an exercise refer to them by name.
constexpr std::size_t separateTargetsMax = 5;
/// Maximum number of frames drawn around machines that host nothing but scrape targets. If the cluster has more such
/// machines, all of them are drawn without a frame.
constexpr std::size_t targetMachinesMax = 6;
/// Limits above which links are drawn as a bundle: the number of links between two columns, the number of cards on
/// either side, and the number of gossip peers. Exceeding one limit is enough.
constexpr std::size_t unbundledLinksMax = 8, unbundledCardsMax = 4, unbundledPeersMax = 3;
constexpr std::size_t unbundledReceiversMax = 3; ///< For several Alertmanagers, whose links to receivers cross.

/// Adds the frames that are drawn around zones and machines to `plan`. Returns the names of the machines that got a
/// frame.
std::set<std::string> planFrames(
    const Snapshot& snapshot, const std::vector<NodeView>& nodes, ReplicaDisplay replicas, DiagramPlan& plan)
{
    std::set<std::string> targetOnlyMachines, framed;
    for (const auto& node : nodes)
        if (node.kind == NodeKind::Target)
            targetOnlyMachines.insert(node.machine);
    targetOnlyMachines.erase("");
    for (const auto& node : nodes)
        if (node.kind != NodeKind::Target)
            targetOnlyMachines.erase(node.machine);
    for (const auto& zone : snapshot.site.zones)
        plan.frames.push_back({.name = zone.name, .isZone = true, .isOff = zone.isOff, .isCutOff = zone.isCutOff});
    for (const auto& machine : snapshot.site.machines)
        if (replicas == ReplicaDisplay::Separate &&
            (targetOnlyMachines.size() <= targetMachinesMax || !targetOnlyMachines.contains(machine.name)) &&
            framed.insert(machine.name).second)
            plan.frames.push_back({.name = machine.name,
                .zone = machine.zone,
                .isOff = machine.isOff,
                .isCutOff = machine.isCutOff,
                .isCordoned = machine.isCordoned,
                .isKubernetesNode = std::ranges::contains(nodes, NodeKind::Kubernetes, &NodeView::kind)});
    return framed;
}

/// Replaces the diagram card of the first node in `members` with one job card for all of these nodes. They are scrape
/// targets with the same job, machine and zone. A single target keeps its ordinary card, unless `hasManyTargets` is
/// true or the card lies directly in a zone.
void planJobCard(const std::string& name, JobCard job, const std::vector<const NodeView*>& members, bool hasManyTargets,
    DiagramPlan& plan)
{
    auto& card = plan.nodes[plan.cardIndexByName.at(members.front()->name)];
    if (job.dots.size() == 1 && !hasManyTargets && job.zone.empty() && card.standsInFor.empty())
        return;
    if (card.kind != NodeKind::Target)
        job.title = members.size() == 1
            ? card.name
            : std::to_string(members.size()) + " × " + std::string(kindOf(card.kind).displayName);
    else if ((job.dots.size() > 1 || !card.standsInFor.empty()) && !name.empty())
        job.title = formatText(I18n::tr("job %1"), {name});
    else
        job.title = members.size() == 1 ? card.name : I18n::tr("targets");
    const auto running = std::ranges::count(job.dots, true, &JobCard::Dot::isRunning);
    if (job.dots.size() > 1)
        card.stateText =
            formatText(I18n::tr("%1 of %2 running"), {std::to_string(running), std::to_string(job.dots.size())});
    if (members.size() > 1) {
        card.name.insert(0, "*");
        for (const NodeView* member : members) // the card's links are busy if those of any member are
            card.alertsFiring = std::max(card.alertsFiring, member->alertsFiring);
        card.state = running > 0 ? NodeState::Running : card.state;
        plan.cardIndexByName.emplace(card.name, plan.cardIndexByName.at(members.front()->name));
    }
    plan.jobs.emplace(card.name, std::move(job));
}

void planCards(const Snapshot& snapshot, ReplicaDisplay replicas, DiagramPlan& plan)
{
    auto nodes = snapshot.nodes;
    for (auto& node : nodes)
        node.kind = actsAsScrapeTarget(snapshot, node) ? NodeKind::Target : node.kind;
    const auto framed = planFrames(snapshot, nodes, replicas, plan);
    const bool hasManyTargets =
        std::size_t(std::ranges::count(nodes, NodeKind::Target, &NodeView::kind)) > separateTargetsMax;
    std::map<std::string_view, const LinkView*> scrapes;
    for (const auto& link : snapshot.links)
        if (link.layer == LinkLayer::Scrape)
            scrapes.try_emplace(link.to, &link);
    std::map<std::string_view, std::string> zones;
    for (const auto& machine : snapshot.site.machines)
        zones[machine.name] = machine.zone;
    // By job, machine, zone and kind.
    std::map<std::tuple<std::string, std::string, std::string, NodeKind>,
        std::pair<JobCard, std::vector<const NodeView*>>>
        groups;
    for (auto& node : nodes) {
        const auto zone = framed.contains(node.machine) ? std::string() : zones[std::string_view(node.machine)];
        const auto machine = framed.contains(node.machine) ? node.machine : std::string();
        const bool isFolded = replicas == ReplicaDisplay::Folded &&
            (node.kind == NodeKind::Prometheus || node.kind == NodeKind::Alertmanager);
        if (isFolded || (node.kind == NodeKind::Target && (hasManyTargets || snapshot.guide.steps.empty()))) {
            const auto* scrape = isFolded ? nullptr : scrapes[node.name];
            auto& [job, members] = groups[{scrape ? scrape->job : std::string(), machine, zone, node.kind}];
            job.zone = zone;
            job.dots.insert(job.dots.end(), scrape ? std::size_t(scrape->addressCount) : 1,
                {.node = node.name,
                    .isRunning = node.state == NodeState::Running || node.state == NodeState::Settling});
            members.push_back(&node);
            if (members.size() > 1) {
                plan.cardIndexByName.emplace(node.name, plan.cardIndexByName.at(members.front()->name));
                continue;
            }
        }
        if (plan.cardIndexByName.emplace(node.name, plan.nodes.size()).second)
            plan.nodes.emplace_back(node).machine = machine;
    }
    for (auto& [key, group] : groups)
        planJobCard(std::get<0>(key), std::move(group.first), group.second, hasManyTargets, plan);
}

void planLinks(const Snapshot& snapshot, DiagramPlan& plan)
{
    std::map<std::tuple<const NodeView*, const NodeView*, LinkLayer>, std::size_t> linkIndices;
    for (const auto& link : snapshot.links) {
        const auto *from = plan.cardOf(link.from), *to = plan.cardOf(link.to);
        if (!from || !to || from == to)
            continue;
        const auto [entry, isNew] = linkIndices.try_emplace({from, to, link.layer}, plan.links.size());
        if (isNew) {
            plan.links.push_back(link);
            plan.links.back().from = from->name;
            plan.links.back().to = to->name;
            continue;
        }
        auto& merged = plan.links[entry->second];
        merged.degraded = merged.degraded || link.degraded || merged.cut != link.cut;
        merged.cut = merged.cut && link.cut;
        merged.messagesPerSecond += link.messagesPerSecond;
        if (merged.fault.empty())
            merged.fault = link.fault;
    }
}

/// Maps each node card of the diagram to the source cards of its incoming links. Cards are identified by name.
using SourcesByCard = std::map<std::string, std::set<std::string>>;

/// Groups the links in `sources` into connected components. Two destination cards belong to the same component if they
/// share a source card.
std::vector<LinkBundle> connectedComponents(LinkLayer layer, const SourcesByCard& sources)
{
    std::vector<LinkBundle> parts;
    for (const auto& [to, from] : sources) {
        LinkBundle joined{.layer = layer, .from = from, .to = {to}};
        for (auto& part : parts) {
            if (std::ranges::find_first_of(part.from, from) == part.from.end())
                continue;
            joined.from.merge(part.from);
            joined.to.merge(part.to);
        }
        std::erase_if(parts, [](const LinkBundle& part) { return part.to.empty(); });
        parts.push_back(std::move(joined));
    }
    return parts;
}

bool needsBundling(const LinkBundle& bundle)
{
    const auto from = bundle.from.size(), to = bundle.to.size();
    if (bundle.layer == LinkLayer::Notification && from > 1 && to > unbundledReceiversMax)
        return true;
    return bundle.layer == LinkLayer::Gossip ? to > unbundledPeersMax
                                             : from * to > unbundledLinksMax || std::max(from, to) > unbundledCardsMax;
}

/// Adds link bundles (links drawn with a shared line) to `plan` for the connected component `part`, if it is large
/// enough.
/// If at least three quarters of the possible links exist, adds one bundle and marks the absent links as missing.
/// Otherwise, bundles only destinations that have the same sources. Scrape links are never marked as missing, because
/// the Prometheus servers may scrape different jobs.
void addBundles(const LinkBundle& part, const SourcesByCard& sources, DiagramPlan& plan)
{
    if (!needsBundling(part))
        return;
    std::vector<LinkView> lacking;
    for (const auto& to : part.to)
        for (const auto& from : part.from)
            if (part.layer != LinkLayer::Gossip && !sources.at(to).contains(from))
                lacking.push_back({.from = from, .to = to, .layer = part.layer, .cut = true});
    const bool isNearlyComplete =
        part.layer != LinkLayer::Scrape && 4 * lacking.size() <= part.from.size() * part.to.size();
    if (lacking.empty() || isNearlyComplete) {
        plan.bundles.push_back(part);
        for (auto& link : lacking)
            plan.missingLinks.emplace_back(std::move(link)).fault = I18n::tr("no link");
        return;
    }
    std::map<std::set<std::string>, std::set<std::string>> ends; // by their sources
    for (const auto& to : part.to)
        ends[sources.at(to)].insert(to);
    for (const auto& [from, to] : ends)
        if (LinkBundle bundle{.layer = part.layer, .from = from, .to = to}; needsBundling(bundle))
            plan.bundles.push_back(std::move(bundle));
}

void bundleLinks(DiagramPlan& plan)
{
    std::map<std::tuple<LinkLayer, std::size_t, std::size_t>, SourcesByCard> groups;
    for (const auto& link : plan.links) {
        const auto from = columnOf(plan.cardOf(link.from)->kind), to = columnOf(plan.cardOf(link.to)->kind);
        if (link.layer == LinkLayer::Gossip) {
            if (from == to && (link.cut || !link.areNotPeers))
                for (const auto* end : {&link.from, &link.to})
                    groups[{link.layer, from, to}][*end].insert({link.from, link.to});
        } else if (from != to && (link.layer != LinkLayer::Scrape || to == columnOf(NodeKind::Target))) {
            groups[{link.layer, from, to}][link.to].insert(link.from);
        }
    }
    for (const auto& [key, sources] : groups)
        for (const auto& part : connectedComponents(std::get<0>(key), sources))
            addBundles(part, sources, plan);
}

} // namespace

const NodeView* DiagramPlan::cardOf(const std::string& node) const
{
    const auto found = cardIndexByName.find(node);
    return found == cardIndexByName.end() ? nullptr : &nodes[found->second];
}

std::size_t DiagramPlan::columnOf(const NodeView& card) const
{
    return card.name == triangleApex ? triangleApexColumn : lab::columnOf(card.kind);
}

const JobCard* DiagramPlan::jobOf(const std::string& card) const
{
    const auto found = jobs.find(card);
    return found == jobs.end() ? nullptr : &found->second;
}

const LinkBundle* DiagramPlan::bundleOf(const LinkView& link) const
{
    const auto found = std::ranges::find_if(bundles, [&](const LinkBundle& bundle) {
        return bundle.layer == link.layer && bundle.from.contains(link.from) && bundle.to.contains(link.to);
    });
    return found == bundles.end() ? nullptr : &*found;
}

const DiagramFrame* DiagramPlan::cutOffFrameOf(const std::string& card) const
{
    const auto* job = jobOf(card);
    const auto& machine = cardOf(card)->machine;
    auto zone = job ? job->zone : std::string();
    for (const DiagramFrame& frame : std::views::reverse(frames)) { // machines first
        if (frame.name != (frame.isZone ? zone : machine))
            continue;
        if (frame.isCutOff)
            return &frame;
        zone = frame.zone;
    }
    return nullptr;
}

bool DiagramPlan::hasSameLayoutAs(const DiagramPlan& other) const
{
    const auto card = [](const NodeView& entry) {
        return std::tie(entry.name, entry.kind, entry.machine, entry.standsInFor, entry.hasVolume,
            entry.mayShareMachine, entry.clockSkew, entry.settingsText);
    };
    const auto job = [](const auto& entry) {
        return std::make_tuple(entry.first, entry.second.title, entry.second.zone, entry.second.dots.size());
    };
    const auto frame = [](const DiagramFrame& entry) { return std::tie(entry.name, entry.isZone, entry.zone); };
    return bundles == other.bundles && std::ranges::equal(nodes, other.nodes, {}, card, card) &&
        std::ranges::equal(jobs, other.jobs, {}, job, job) &&
        std::ranges::equal(frames, other.frames, {}, frame, frame);
}

DiagramPlan planDiagram(const Snapshot& snapshot, ReplicaDisplay replicas)
{
    DiagramPlan plan;
    planCards(snapshot, replicas, plan);
    for (auto& node : plan.nodes) {
        node.cardTitle = receiverTitleOf(snapshot, node);
        node.routeText = receiverRouteOf(snapshot, node);
    }
    planLinks(snapshot, plan);
    bundleLinks(plan);
    std::vector<std::string> peers;
    for (const auto& node : plan.nodes)
        if (node.kind == NodeKind::Alertmanager)
            peers.push_back(node.name);
    // A pair with nothing but its receiver stands side by side, which gives gossip the centre.
    const bool isLonePair = peers.size() == 2 && plan.nodes.size() == 3 &&
        std::ranges::count(plan.nodes, NodeKind::Receiver, &NodeView::kind) == 1;
    if ((peers.size() == 3 || isLonePair) && plan.frames.empty() && plan.bundles.empty()) // these need whole columns
        plan.triangleApex = peers[1];
    return plan;
}

} // namespace picture

} // namespace halab::lab
