#include "cluster/design/design.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/wiring.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace halab::lab {

namespace {

using Nodes = std::vector<NodeSpec>;

bool isZone(const Site& site, const std::string& name) { return std::ranges::contains(site.zones, name); }

bool isMachineEmpty(const Nodes& nodes, const std::string& machine)
{
    return !std::ranges::contains(nodes, machine, &NodeSpec::machine);
}

bool isNameTaken(const Site& site, const Nodes& nodes, const std::string& name)
{
    return isZone(site, name) || site.machine(name) != nullptr || std::ranges::contains(nodes, name, &NodeSpec::name);
}

std::unexpected<Error> notFoundError(const std::string& what, const std::string& name)
{
    return fail(ErrorKind::NotFound, "there is no " + what + " “" + name + "” in this cluster");
}

std::unexpected<Error> limitError(std::size_t count, const std::string& what)
{
    return fail(
        ErrorKind::Limit, "the cluster already has " + std::to_string(count) + " " + what + ", which is the limit");
}

Result<std::string> addMachine(Site& site, const Nodes& nodes, std::string zone)
{
    if (!zone.empty() && !isZone(site, zone))
        return notFoundError("zone", zone);
    if (site.machines.size() >= designedMachinesMax)
        return limitError(site.machines.size(), "machines");
    if (zone.empty() && !site.zones.empty())
        zone = *std::ranges::min_element(site.zones, {}, [&](const std::string& candidate) {
            return std::ranges::count(site.machines, candidate, &MachineSpec::zone);
        });
    std::string name;
    for (int number = 1; name.empty() || isNameTaken(site, nodes, name); ++number)
        name = "machine-" + std::to_string(number);
    site.machines.push_back({.name = name, .zone = zone});
    return name;
}

Result<std::string> addZone(Site& site, const Nodes& nodes)
{
    if (site.zones.size() >= designedZonesMax)
        return limitError(site.zones.size(), "zones");
    constexpr int letters = 26;
    std::string name;
    for (int n = 0; name.empty() || isNameTaken(site, nodes, name); ++n)
        name = "zone-" + (n < letters ? std::string(1, char('a' + n)) : std::to_string(n + 1));
    site.zones.push_back(name);
    return name;
}

/// Returns the (from, to) pairs of nodes that configuration files and --cluster.peer flags connect.
std::set<std::pair<std::string, std::string>> configuredLinks(const Nodes& nodes)
{
    std::set<std::pair<std::string, std::string>> out;
    for (const LinkView& link : wiringOf(nodes))
        if (link.layer != LinkLayer::Gossip)
            out.emplace(link.from, link.to);
    const NodeNameResolver names(nodes);
    for (const NodeSpec& node : nodes)
        for (const std::string& peer : flagValuesOf(node, clusterPeerFlag))
            for (const std::string& other : names.resolve(node, peer))
                out.emplace(node.name, other);
    return out;
}

Result<std::string> findOrAddEmptyMachine(Site& site, const Nodes& nodes, const std::string& zone)
{
    const auto free = std::ranges::find_if(site.machines,
        [&](const MachineSpec& candidate) { return candidate.zone == zone && isMachineEmpty(nodes, candidate.name); });
    return free == site.machines.end() ? addMachine(site, nodes, zone) : Result<std::string>(free->name);
}

Result<std::string> moveNode(Site& site, Nodes& nodes, NodeSpec& node, const std::string& to)
{
    if (!to.empty() && site.machine(to) == nullptr && !isZone(site, to))
        return notFoundError("machine or zone", to);
    const MachineSpec* currentMachine = site.machine(node.machine);
    if (to == node.machine || (currentMachine != nullptr && !to.empty() && currentMachine->zone == to))
        return fail(ErrorKind::InvalidInput, node.name + " is there already");
    auto machine =
        to.empty() || site.machine(to) != nullptr ? Result<std::string>(to) : findOrAddEmptyMachine(site, nodes, to);
    HALAB_TRY(machine);
    const auto before = configuredLinks(nodes);
    node.machine = *machine;
    node.mayShareMachine = false; // its placement is now explicit
    const auto after = configuredLinks(nodes);
    for (const auto& link : before)
        if (!after.contains(link))
            return fail(ErrorKind::InvalidInput,
                link.first + " reaches " + link.second + " at localhost, which works only on one machine. Write “" +
                    link.second + "” in its configuration first");
    return machine;
}

Result<std::string> moveNodeOrMachine(Site& site, Nodes& nodes, const DesignEdit& change)
{
    if (const auto node = std::ranges::find(nodes, change.name, &NodeSpec::name); node != nodes.end())
        return moveNode(site, nodes, *node, change.to);
    const auto machine = std::ranges::find(site.machines, change.name, &MachineSpec::name);
    if (machine == site.machines.end())
        return notFoundError("node or machine", change.name);
    if (!change.to.empty() && !isZone(site, change.to))
        return notFoundError("zone", change.to);
    machine->zone = change.to;
    return change.to;
}

Result<std::string> removeMachineOrZone(Site& site, const Nodes& nodes, const std::string& name)
{
    if (site.machine(name) != nullptr) {
        if (!isMachineEmpty(nodes, name))
            return fail(ErrorKind::InvalidInput, "nodes run on " + name + ". Move or remove them first");
        std::erase_if(site.machines, [&](const MachineSpec& candidate) { return candidate.name == name; });
        return name;
    }
    if (std::erase(site.zones, name) == 0)
        return notFoundError("machine or zone", name);
    for (MachineSpec& candidate : site.machines)
        if (candidate.zone == name)
            candidate.zone.clear();
    return name;
}

Result<std::string> renameMachineOrZone(Site& site, Nodes& nodes, const std::string& name, const std::string& to)
{
    if (site.machine(name) == nullptr && !isZone(site, name))
        return notFoundError("machine or zone", name);
    HALAB_TRY(
        site.machine(name) != nullptr ? validateNewMachineName(site, nodes, to) : validateNewName(site, nodes, to));
    std::ranges::replace(site.zones, name, to);
    for (MachineSpec& machine : site.machines)
        for (std::string* field : {&machine.name, &machine.zone})
            if (*field == name)
                *field = to;
    for (NodeSpec& node : nodes)
        if (node.machine == name)
            node.machine = to;
    return to;
}

} // namespace

Status validateNewName(const Site& site, const std::vector<NodeSpec>& nodes, const std::string& name)
{
    constexpr std::size_t lengthMax = 63;
    const auto isLetter = [](char c) { return c >= 'a' && c <= 'z'; };
    const auto isAllowed = [&](char c) { return isLetter(c) || (c >= '0' && c <= '9') || c == '-'; };
    if (name.empty() || name.size() > lengthMax || !isLetter(name.front()) || name.back() == '-' ||
        !std::ranges::all_of(name, isAllowed))
        return fail(
            ErrorKind::InvalidInput, "a name has at most 63 lower-case letters, digits and dashes, as in eu-west-1");
    if (isNameTaken(site, nodes, name) || name == "localhost")
        return fail(ErrorKind::InvalidInput, "the name “" + name + "” is already in use");
    return {};
}

Status validateNewMachineName(const Site& site, const std::vector<NodeSpec>& nodes, const std::string& name)
{
    const auto isLabel = [](const std::string& label) {
        constexpr std::size_t lengthMax = 63;
        return !label.empty() && label.size() <= lengthMax && label.front() != '-' && label.back() != '-' &&
            label.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos;
    };
    if (!isPlainIpAddress(name) &&
        (name.size() > Site::nameBytesMax || !std::ranges::all_of(splitAt(name, '.'), isLabel) || name.empty()))
        return fail(ErrorKind::InvalidInput,
            I18n::tr("A host name has lower-case letters, digits, dashes and dots, as in mon1.example.org."));
    if (isNameTaken(site, nodes, name) || name == "localhost")
        return fail(ErrorKind::InvalidInput, formatText(I18n::tr("The name “%1” is already in use."), {name}));
    return {};
}

Result<std::string> applySiteEdit(Site& site, std::vector<NodeSpec>& nodes, const DesignEdit& change)
{
    if (change.verb == DesignEdit::move)
        return moveNodeOrMachine(site, nodes, change);
    if (change.verb == DesignEdit::addMachine)
        return addMachine(site, nodes, change.to);
    if (change.verb == DesignEdit::addZone)
        return addZone(site, nodes);
    if (change.verb == DesignEdit::rename)
        return renameMachineOrZone(site, nodes, change.name, change.to);
    if (change.verb == DesignEdit::remove)
        return removeMachineOrZone(site, nodes, change.name);
    return fail(ErrorKind::InvalidInput, "“" + change.verb + "” is no change of a design");
}

std::string safestMachine(const Site& site, const std::vector<NodeSpec>& nodes, NodeKind kind)
{
    const auto occupancy = [&](const MachineSpec& machine) {
        int siblings = 0, inZone = 0, total = 0;
        for (const NodeSpec& node : nodes) {
            const MachineSpec* nodeMachine = site.machine(node.machine);
            total += nodeMachine == &machine ? 1 : 0;
            siblings += nodeMachine == &machine && node.kind == kind ? 1 : 0;
            inZone += nodeMachine != nullptr && nodeMachine->zone == machine.zone && node.kind == kind ? 1 : 0;
        }
        return std::tuple(siblings, inZone, total);
    };
    return site.machines.empty() ? std::string() : std::ranges::min_element(site.machines, {}, occupancy)->name;
}

} // namespace halab::lab
