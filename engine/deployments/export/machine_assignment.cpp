// Assigns the exported servers to machines and zones.

#include "base/display_escape.h"
#include "base/text.h"
#include "cluster/nodes/names.h"
#include "export/plan.h"
#include "lint/network/machine_addresses.h"

#include <algorithm>
#include <cctype>
#include <set>

namespace halab::exports {

namespace {

constexpr char exampleNetwork[] = "192.0.2.";

/// Replaces the characters that mean something in a shell or a path. Letters of all scripts stay.
std::string asShellWord(const std::string& name)
{
    constexpr unsigned char asciiEnd = 0x80;
    std::string out = escapeLineForDisplay(name);
    std::ranges::replace_if(
        out, [](unsigned char c) { return c < asciiEnd && std::isalnum(c) == 0 && c != '.' && c != '_'; }, '-');
    return out;
}

/// Returns the value for PlannedServer::designedPlacement, with sanitized names.
deploy::ServerPlacement findDesignedPlacement(const deploy::Deployment& input, const deploy::DeployedServer& server)
{
    using enum deploy::ServerPlacement::Source;
    const deploy::ServerPlacement& own = server.placement;
    const auto isBeside = [&](const deploy::DeployedServer& other) {
        return other.kind == deploy::ServerKind::Other || other.placement.machine == own.machine;
    };
    const auto stored = input.designedServers.find(server.name);
    deploy::ServerPlacement out;
    // The files of an export for one machine cannot say where the design has its servers.
    if (!input.designedServers.empty() && (own.source != Design || std::ranges::all_of(input.servers, isBeside)))
        out = stored != input.designedServers.end() ? placementOf(stored->second) : out;
    else if (own.source == Design || (own.source == Files && input.isExport() && lab::parseHostAlias(own.machine)))
        out = own; // A single Docker host has a description instead of a name.
    out.zone = asShellWord(out.zone);
    out.machine = escapeLineForDisplay(out.machine);
    return out;
}

void addDesignedMachines(ExportPlan& plan)
{
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const PlannedServer& member : group->members)
            if (const auto& placement = member.designedPlacement; !placement.machine.empty() &&
                !std::ranges::contains(plan.machinePlacements, placement.machine, &deploy::ServerPlacement::machine))
                plan.machinePlacements.push_back(placement);
    const auto sortKey = [](const deploy::ServerPlacement& placement) {
        return std::pair(placement.machine.size(), placement.machine);
    }; // 2 before 10
    std::ranges::sort(plan.machinePlacements, {}, sortKey);
}

/// Assigns each server in `group` to a different machine. A server keeps its machine from the lab's design if possible.
/// Adds a new machine to `machines` if no suitable machine is free.
void assignGroupToMachines(ServerGroup& group, std::vector<deploy::ServerPlacement>& machines)
{
    std::set<std::size_t> taken;
    std::vector<PlannedServer*> unassigned;
    for (PlannedServer& member : group.members) {
        const std::string& designedMachine = member.designedPlacement.machine;
        const auto found = std::ranges::find(machines, designedMachine, &deploy::ServerPlacement::machine);
        member.machineIndex = static_cast<std::size_t>(found - machines.begin());
        if (designedMachine.empty() || !taken.insert(member.machineIndex).second)
            unassigned.push_back(&member);
    }
    for (PlannedServer* member : unassigned) {
        const std::string& zone = member->designedPlacement.zone;
        std::size_t freeIndex = 0;
        while (taken.contains(freeIndex) ||
            (freeIndex < machines.size() && !zone.empty() && machines[freeIndex].zone != zone))
            ++freeIndex;
        if (freeIndex == machines.size())
            machines.push_back({.zone = zone});
        taken.insert(member->machineIndex = freeIndex);
    }
}

/// Names each machine as in the design, as far as that is a safe and unique file name. Numbers the others.
std::vector<std::string> chooseMachineNames(const std::vector<deploy::ServerPlacement>& machines)
{
    std::set<std::string> taken{"", "hosts", "etc", "secrets"}; // these mean something else in an export
    std::vector<std::string> out;
    for (const deploy::ServerPlacement& machine : machines) {
        std::string name = asShellWord(machine.machine);
        name.erase(0, name.find_first_not_of("-."));
        out.push_back(taken.insert(name).second ? name : "");
    }
    for (std::size_t i = 0; i < out.size(); ++i)
        for (std::size_t number = i + 1; out[i].empty(); ++number)
            if (const std::string name = "machine-" + std::to_string(number); taken.insert(name).second)
                out[i] = name;
    return out;
}

/// Returns the address of each machine: that of the design, or one that the input gives a server on it, or else an
/// example.
std::vector<std::string> chooseMachineAddresses(const ExportPlan& plan)
{
    std::vector<std::string> out(plan.machineCount());
    std::ranges::transform(plan.machinePlacements, out.begin(), &deploy::ServerPlacement::address);
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const PlannedServer& member : plan.hasLabNodes ? std::vector<PlannedServer>() : group->members)
            for (const std::string& address :
                member.server != nullptr ? lint::machineAddressesOf(*member.server) : std::set<std::string>())
                if (out[member.machineIndex].empty() && !std::ranges::contains(out, address))
                    out[member.machineIndex] = address;
    constexpr std::size_t firstExampleHost = 11;
    for (std::size_t i = 0; i < out.size(); ++i)
        for (std::size_t host = firstExampleHost + i; out[i].empty(); ++host)
            if (const std::string address = exampleNetwork + std::to_string(host); !std::ranges::contains(out, address))
                out[i] = address;
    return out;
}

} // namespace

const PlannedServer* ServerGroup::memberOnMachine(std::size_t machine) const
{
    const auto found = std::ranges::find(members, machine, &PlannedServer::machineIndex);
    return found == members.end() ? nullptr : &*found;
}

deploy::ServerPlacement placementOf(const deploy::DesignedServer& server)
{
    return {.machine = server.machine,
        .zone = server.zone,
        .source = deploy::ServerPlacement::Source::Design,
        .address = server.address};
}

bool isExampleAddress(std::string_view address) { return address.starts_with(exampleNetwork); }

void assignMachines(ExportPlan& plan, const deploy::Deployment& input)
{
    for (ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (PlannedServer& member : group->members)
            if (member.server != nullptr)
                member.designedPlacement = findDesignedPlacement(input, *member.server);
    addDesignedMachines(plan);
    assignGroupToMachines(plan.prometheus, plan.machinePlacements);
    assignGroupToMachines(plan.alertmanager, plan.machinePlacements);
    plan.machineNames = chooseMachineNames(plan.machinePlacements);
    plan.machineAddresses = plan.defaultMachineAddresses = chooseMachineAddresses(plan);
}

std::vector<ExportedMachine> listExportedMachines(const deploy::Deployment& deployment)
{
    ExportPlan plan;
    plan.hasLabNodes = deployment.isLab;
    for (ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const deploy::DeployedServer* server : deployment.serversOfKind(group->kind))
            group->members.push_back({.server = server, .name = {}, .host = {}});
    assignMachines(plan, deployment);
    std::vector<ExportedMachine> out(plan.machineCount());
    for (std::size_t i = 0; i < out.size(); ++i)
        out[i] = {.name = plan.machineNames[i], .defaultAddress = plan.machineAddresses[i]};
    return out;
}

void reportPlacementChanges(const ExportTarget& target, const ExportPlan& plan, ExportResult& out)
{
    if (plan.platform.hasTestReceiver) // single-machine target; its README says so
        return;
    const auto nameOf = [&](std::size_t machine) { return plan.machineNames[machine]; };
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const PlannedServer& member : group->members) {
            const std::string& designedMachine = member.designedPlacement.machine;
            if (!designedMachine.empty() && plan.machinePlacements[member.machineIndex].machine != designedMachine)
                out.changeNotes.push_back("`" + member.server->name + "` shares the machine `" + designedMachine +
                    "` with another server of its kind. Here it runs on " +
                    (target.needsMachineAddresses ? "`" + nameOf(member.machineIndex) + "`." : "another node."));
        }
    std::vector<std::string> renamed;
    for (std::size_t i = 0; target.needsMachineAddresses && i < plan.machinePlacements.size(); ++i)
        if (const std::string& name = plan.machinePlacements[i].machine; !name.empty() && name != nameOf(i))
            renamed.push_back("`" + name + "` is `" + nameOf(i) + "`");
    if (!renamed.empty())
        out.changeNotes.push_back("These machine names cannot be file names: " + joined(renamed) + ".");
}

std::size_t countZones(const ServerGroup& group)
{
    std::set<std::string> zones;
    for (const PlannedServer& member : group.members)
        if (member.server != nullptr)
            zones.insert(
                (member.designedPlacement.machine.empty() ? member.server->placement : member.designedPlacement).zone);
    zones.erase(std::string());
    return zones.size();
}

std::string zoneSpreadYaml(const ServerGroup& group, std::string_view selector, std::size_t indent)
{
    if (countZones(group) < 2)
        return {};
    constexpr std::string_view text =
        R"(@_@# Spreads the pods evenly over the zones. With fewer than @N@ zones, some pods never start.
@_@topologySpreadConstraints:
@_@- topologyKey: topology.kubernetes.io/zone
@_@  maxSkew: 1
@_@  minDomains: @N@
@_@  whenUnsatisfiable: DoNotSchedule
@_@  labelSelector:
@_@    matchLabels: @SELECTOR@
)";
    return fillPlaceholders(text,
        {{"_", std::string(indent, ' ')}, {"N", std::to_string(countZones(group))},
            {"SELECTOR", std::string(selector)}});
}

} // namespace halab::exports
