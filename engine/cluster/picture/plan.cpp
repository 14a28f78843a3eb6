#include "cluster/picture/plan.h"

#include "base/words.h"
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

bool isApp(const Snapshot& snapshot, const NodeView& node)
{
    const auto leadsHere = [&](LinkLayer layer) {
        return std::ranges::any_of(
            snapshot.links, [&](const auto& link) { return link.layer == layer && link.to == node.name; });
    };
    return node.kind == NodeKind::Receiver && leadsHere(LinkLayer::Scrape) && !leadsHere(LinkLayer::Notification);
}

/// Returns a group number for each node. Alertmanagers that their peer flags connect, directly or transitively, get the
/// same number.
static std::map<std::string, std::size_t> peerGroupsOf(const Exercise& exercise)
{
    const auto gossips = [](const NodeSpec& node) {
        return node.kind == NodeKind::Alertmanager &&
            std::ranges::count(node.arguments, "--cluster.listen-address=") == 0;
    };
    constexpr std::string_view flag = "--cluster.peer=";
    const NodeNames names(exercise.nodes);
    std::map<std::string, std::size_t> groups;
    for (const auto& node : exercise.nodes)
        groups.emplace(node.name, groups.size());
    const auto join = [&](std::size_t one, std::size_t other) {
        for (auto& [name, group] : groups)
            group = group == other ? one : group;
    };
    for (const auto& node : exercise.nodes)
        for (const auto& argument : node.arguments)
            if (gossips(node) && argument.starts_with(flag))
                for (const auto& peer : names.at(node, argument.substr(flag.size())))
                    if (const auto* other = exercise.node(peer); other && gossips(*other))
                        join(groups.at(node.name), groups.at(peer));
    return groups;
}

Snapshot stillSnapshot(const Exercise& exercise)
{
    Snapshot out;
    const auto groups = peerGroupsOf(exercise);
    for (const auto& spec : exercise.nodes) {
        auto& node = out.nodes.emplace_back();
        node.name = spec.name;
        node.kind = spec.kind;
        node.state = NodeState::Running;
        node.stateText = spec.plays.empty() ? std::string(kindOf(spec.kind).program) : spec.plays;
        if (spec.kind == NodeKind::Alertmanager)
            node.members =
                int(std::ranges::count(groups, groups.at(spec.name), [](const auto& one) { return one.second; }));
        node.machine = spec.machine;
        node.hasVolume = spec.hasVolume;
        node.mayShareMachine = spec.mayShareMachine;
    }
    const auto site = exercise.site.completedBy(exercise.nodes);
    for (const auto& machine : site.machines)
        out.site.machines.push_back({.name = machine.name, .zone = machine.zone});
    for (const auto& zone : site.zones)
        out.site.zones.push_back({.name = zone});
    out.links = wiringOf(exercise);
    for (auto& link : out.links)
        link.areStrangers = link.layer == LinkLayer::Gossip && groups.at(link.from) != groups.at(link.to);
    out.guide.isCluster = exercise.isCluster();
    return out;
}

namespace picture {

namespace {

/// Up to this many targets get their own cards, because the steps of an exercise refer to them by name.
constexpr std::size_t targetsApartMax = 5;
/// If more machines than this run only targets, those machines get no frames.
constexpr std::size_t targetMachinesMax = 6;
/// Links between two columns are bundled if they exceed one of these limits: links, cards on one side, or gossip peers.
constexpr std::size_t linksApartMax = 8, endsApartMax = 4, peersApartMax = 3;

/// Adds the frames of zones and machines, and returns the machines that have one.
std::set<std::string> addFrames(const Snapshot& snapshot, const std::vector<NodeView>& nodes, Plan& plan)
{
    std::set<std::string> ofTargets, framed;
    for (const auto& node : nodes)
        if (node.kind == NodeKind::Target)
            ofTargets.insert(node.machine);
    ofTargets.erase("");
    for (const auto& node : nodes)
        if (node.kind != NodeKind::Target)
            ofTargets.erase(node.machine);
    for (const auto& zone : snapshot.site.zones)
        plan.frames.push_back({.name = zone.name, .isZone = true, .isOff = zone.isOff, .isCutOff = zone.isCutOff});
    for (const auto& one : snapshot.site.machines)
        if ((ofTargets.size() <= targetMachinesMax || !ofTargets.contains(one.name)) && framed.insert(one.name).second)
            plan.frames.push_back({.name = one.name,
                .zone = one.zone,
                .isOff = one.isOff,
                .isCutOff = one.isCutOff,
                .isCordoned = one.isCordoned});
    return framed;
}

/// Turns the first member's card into a job card for all `members`, which share a job, machine and zone.
void addJob(const std::string& name, Job job, const std::vector<const NodeView*>& members, bool areMany, Plan& plan)
{
    auto& card = plan.nodes[plan.places.at(members.front()->name)];
    if (job.dots.size() == 1 && !areMany && job.zone.empty())
        return;
    if (job.dots.size() > 1 && !name.empty())
        job.title = filled(Words::tr("job %1"), {name});
    else
        job.title = members.size() == 1 ? card.name : Words::tr("targets");
    const auto running = std::ranges::count(job.dots, true, &Job::Dot::isRunning);
    if (job.dots.size() > 1)
        card.stateText =
            filled(Words::tr("%1 of %2 running"), {std::to_string(running), std::to_string(job.dots.size())});
    if (members.size() > 1) {
        card.name.insert(0, "*");
        card.state = running > 0 ? NodeState::Running : card.state;
        plan.places.emplace(card.name, plan.places.at(members.front()->name));
    }
    plan.jobs.emplace(card.name, std::move(job));
}

void addCards(const Snapshot& snapshot, Plan& plan)
{
    auto nodes = snapshot.nodes;
    for (auto& node : nodes)
        node.kind = isApp(snapshot, node) ? NodeKind::Target : node.kind;
    const auto framed = addFrames(snapshot, nodes, plan);
    const bool areMany = std::size_t(std::ranges::count(nodes, NodeKind::Target, &NodeView::kind)) > targetsApartMax;
    std::map<std::string_view, const LinkView*> scrapes;
    for (const auto& link : snapshot.links)
        if (link.layer == LinkLayer::Scrape)
            scrapes.try_emplace(link.to, &link);
    std::map<std::string_view, std::string> zones;
    for (const auto& machine : snapshot.site.machines)
        zones[machine.name] = machine.zone;
    // By job, machine and zone.
    std::map<std::tuple<std::string, std::string, std::string>, std::pair<Job, std::vector<const NodeView*>>> groups;
    for (auto& node : nodes) {
        const auto zone = framed.contains(node.machine) ? std::string() : zones[std::string_view(node.machine)];
        const auto machine = framed.contains(node.machine) ? node.machine : std::string();
        if (node.kind == NodeKind::Target && (areMany || snapshot.guide.steps.empty())) {
            const auto* scrape = scrapes[node.name];
            auto& [job, members] = groups[{scrape ? scrape->job : std::string(), machine, zone}];
            job.zone = zone;
            job.dots.insert(job.dots.end(), scrape ? std::size_t(scrape->addresses) : 1,
                {.node = node.name, .isRunning = node.state == NodeState::Running});
            members.push_back(&node);
            if (members.size() > 1) {
                plan.places.emplace(node.name, plan.places.at(members.front()->name));
                continue;
            }
        }
        if (plan.places.emplace(node.name, plan.nodes.size()).second)
            plan.nodes.emplace_back(node).machine = machine;
    }
    for (auto& [key, group] : groups)
        addJob(std::get<0>(key), std::move(group.first), group.second, areMany, plan);
}

void addLinks(const Snapshot& snapshot, Plan& plan)
{
    std::map<std::tuple<const NodeView*, const NodeView*, LinkLayer>, std::size_t> known;
    for (const auto& link : snapshot.links) {
        const auto *from = plan.cardOf(link.from), *to = plan.cardOf(link.to);
        if (!from || !to || from == to)
            continue;
        const auto [place, isNew] = known.try_emplace({from, to, link.layer}, plan.links.size());
        if (isNew) {
            plan.links.push_back(link);
            plan.links.back().from = from->name;
            plan.links.back().to = to->name;
            continue;
        }
        auto& same = plan.links[place->second];
        same.degraded = same.degraded || link.degraded || same.cut != link.cut;
        same.cut = same.cut && link.cut;
        same.perSecond += link.perSecond;
        if (same.fault.empty())
            same.fault = link.fault;
    }
}

/// Maps each card to the cards that link to it.
using Sources = std::map<std::string, std::set<std::string>>;

/// Splits the links into components that have no source in common.
std::vector<Bundle> connectedParts(LinkLayer layer, const Sources& sources)
{
    std::vector<Bundle> parts;
    for (const auto& [to, from] : sources) {
        Bundle joined{.layer = layer, .from = from, .to = {to}};
        for (auto& part : parts) {
            if (std::ranges::find_first_of(part.from, from) == part.from.end())
                continue;
            joined.from.merge(part.from);
            joined.to.merge(part.to);
        }
        std::erase_if(parts, [](const Bundle& part) { return part.to.empty(); });
        parts.push_back(std::move(joined));
    }
    return parts;
}

bool isCrowded(const Bundle& bundle)
{
    const auto from = bundle.from.size(), to = bundle.to.size();
    return bundle.layer == LinkLayer::Gossip ? to > peersApartMax
                                             : from * to > linksApartMax || std::max(from, to) > endsApartMax;
}

/// Bundles a component. If most of its possible links exist, the rest are shown as missing. Scrapes are exempt, because
/// servers may divide the jobs among them.
void addBundles(const Bundle& part, const Sources& sources, Plan& plan)
{
    if (!isCrowded(part))
        return;
    std::vector<LinkView> lacking;
    for (const auto& to : part.to)
        for (const auto& from : part.from)
            if (part.layer != LinkLayer::Gossip && !sources.at(to).contains(from))
                lacking.push_back({.from = from, .to = to, .layer = part.layer, .cut = true});
    const bool isNearlyWhole =
        part.layer != LinkLayer::Scrape && 4 * lacking.size() <= part.from.size() * part.to.size();
    if (lacking.empty() || isNearlyWhole) {
        plan.bundles.push_back(part);
        for (auto& link : lacking)
            plan.missing.emplace_back(std::move(link)).fault = Words::tr("no link");
        return;
    }
    std::map<std::set<std::string>, std::set<std::string>> ends; // by their sources
    for (const auto& to : part.to)
        ends[sources.at(to)].insert(to);
    for (const auto& [from, to] : ends)
        if (Bundle whole{.layer = part.layer, .from = from, .to = to}; isCrowded(whole))
            plan.bundles.push_back(std::move(whole));
}

void bundleLinks(Plan& plan)
{
    std::map<std::tuple<LinkLayer, std::size_t, std::size_t>, Sources> groups;
    for (const auto& link : plan.links) {
        const auto from = columnOf(plan.cardOf(link.from)->kind), to = columnOf(plan.cardOf(link.to)->kind);
        if (link.layer == LinkLayer::Gossip) {
            if (from == to && (link.cut || !link.areStrangers))
                for (const auto* end : {&link.from, &link.to})
                    groups[{link.layer, from, to}][*end].insert({link.from, link.to});
        } else if (from != to && (link.layer != LinkLayer::Scrape || to == columnOf(NodeKind::Target))) {
            groups[{link.layer, from, to}][link.to].insert(link.from);
        }
    }
    for (const auto& [key, sources] : groups)
        for (const auto& part : connectedParts(std::get<0>(key), sources))
            addBundles(part, sources, plan);
}

} // namespace

const NodeView* Plan::cardOf(const std::string& node) const
{
    const auto found = places.find(node);
    return found == places.end() ? nullptr : &nodes[found->second];
}

const Job* Plan::jobOf(const std::string& card) const
{
    const auto found = jobs.find(card);
    return found == jobs.end() ? nullptr : &found->second;
}

const Bundle* Plan::bundleOf(const LinkView& link) const
{
    const auto found = std::ranges::find_if(bundles, [&](const Bundle& one) {
        return one.layer == link.layer && one.from.contains(link.from) && one.to.contains(link.to);
    });
    return found == bundles.end() ? nullptr : &*found;
}

const Frame* Plan::islandOf(const std::string& card) const
{
    const auto* job = jobOf(card);
    const auto& machine = cardOf(card)->machine;
    auto zone = job ? job->zone : std::string();
    for (const Frame& frame : std::views::reverse(frames)) { // machines first
        if (frame.name != (frame.isZone ? zone : machine))
            continue;
        if (frame.isCutOff)
            return &frame;
        zone = frame.zone;
    }
    return nullptr;
}

bool Plan::hasShapeOf(const Plan& other) const
{
    const auto card = [](const NodeView& one) {
        return std::tie(one.name, one.kind, one.machine, one.plays, one.hasVolume, one.mayShareMachine);
    };
    const auto job = [](const auto& one) {
        return std::make_tuple(one.first, one.second.title, one.second.zone, one.second.dots.size());
    };
    const auto frame = [](const Frame& one) { return std::tie(one.name, one.isZone, one.zone); };
    return bundles == other.bundles && std::ranges::equal(nodes, other.nodes, {}, card, card) &&
        std::ranges::equal(jobs, other.jobs, {}, job, job) &&
        std::ranges::equal(frames, other.frames, {}, frame, frame);
}

Plan planOf(const Snapshot& snapshot)
{
    Plan plan;
    addCards(snapshot, plan);
    addLinks(snapshot, plan);
    bundleLinks(plan);
    return plan;
}

} // namespace picture

} // namespace halab::lab
