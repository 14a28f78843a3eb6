#include "convert/translation/machine_mapping.h"

#include "base/i18n.h"
#include "cluster/design/design.h"
#include "cluster/design/mock_nodes.h"
#include "convert/server_node.h"
#include "deploy/paths.h"
#include "lint/network/machine_addresses.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"

#include <algorithm>

namespace halab::convert {

namespace {

using PlacedBy = deploy::ServerPlacement::Source;

/// Returns the key that identifies the server's machine. An ambiguous machine name is prefixed with the server's site,
/// which is the scope in which its host names resolve. A unique name gets no prefix, because two containers on one
/// machine can be on separate networks, and so in separate sites.
std::string machineKey(const deploy::DeployedServer& server)
{
    const std::string& machine = server.placement.machine;
    const bool isGloballyUnique = server.placement.source == PlacedBy::Address || server.site.starts_with(machine);
    return isGloballyUnique ? machine : server.site + "|" + machine;
}

/// Returns a short machine name for the lab, such as "mon1" for "Docker of compose project hosts/mon1". `isOnlyOne`
/// means that the deployment has a single machine. A Docker or Podman host is then just called "machine", because its
/// folder name carries no information.
std::string shortMachineName(const deploy::ServerPlacement& placement, bool isOnlyOne)
{
    std::string name = placement.machine.substr(0, placement.machine.find('|'));
    if (placement.source == PlacedBy::Address)
        return "machine-" + name;
    for (const std::string_view prefix : {"Docker of ", "Podman of ", "compose project "})
        if (name.starts_with(prefix))
            name.erase(0, prefix.size());
    if (isOnlyOne && name != placement.machine && placement.source == PlacedBy::Files)
        return "machine";
    name = std::string(fileNameOf(name.substr(0, name.find(", "))));
    return name.empty() || name == "." || name == "this machine" ? "machine" : name;
}

/// Returns the names and addresses by which others may refer to the server or its machine.
std::set<std::string> knownHostNames(const deploy::DeployedServer& server)
{
    std::set<std::string> out(server.names.begin(), server.names.end());
    if (server.placement.source != PlacedBy::Scheduler)
        out.insert(server.placement.machine);
    for (const deploy::PublishedPort& port : server.publishedPorts)
        out.insert(port.address);
    for (const char* name : {"web.listen-address", "cluster.listen-address", "cluster.advertise-address"})
        if (const deploy::SourceValue* flagValue = server.flag(name); flagValue != nullptr && flagValue->known)
            out.insert(lint::parseHostAndPort(flagValue->value).host);
    std::erase_if(
        out, [](const std::string& address) { return address.empty() || address == "0.0.0.0" || address == "::"; });
    return out;
}

/// Appends `sentence` to `notes` with `names` in place of %1, unless `names` is empty.
void addNoteForNames(const std::set<std::string>& names, const std::string& sentence, ClusterNotes& notes)
{
    if (!names.empty())
        notes.emplace_back(formatText(sentence, {joinAbbreviated(names)}));
}

} // namespace

MachineMapping::MachineMapping(const deploy::Deployment& deployment, std::set<std::string>& takenNames)
    : m_deployment(deployment)
{
    std::set<std::string> used = takenNames;
    std::set<std::string> keys;
    for (const deploy::DeployedServer& server : deployment.servers) {
        used.insert(server.name);
        if (server.kind != deploy::ServerKind::Other)
            keys.insert(machineKey(server));
    }
    const auto nameFor = [&](const std::string& preferred) {
        return *takenNames.insert(lab::claimNodeName(preferred, used)).first;
    };
    const bool isExport = deployment.isExport();
    std::map<std::string, std::string> zones;
    for (const deploy::DeployedServer& server : deployment.servers) {
        const deploy::ServerPlacement& placement = server.placement;
        if (server.kind == deploy::ServerKind::Other || placement.machine.empty())
            continue;
        const auto [name, isNew] = m_machineNames.try_emplace(machineKey(server));
        if (isNew) {
            const bool isDesigned = isExport &&
                (placement.source == PlacedBy::Files || placement.source == PlacedBy::Design) &&
                lab::validateNewMachineName(m_site, {}, placement.machine) && used.insert(placement.machine).second;
            name->second = isDesigned ? *takenNames.insert(placement.machine).first
                                      : nameFor(shortMachineName(placement, keys.size() == 1));
            const auto addresses = isDesigned ? lint::machineAddressesOf(server) : std::set<std::string>();
            m_site.machines.push_back(
                {.name = name->second, .address = addresses.size() == 1 ? *addresses.begin() : placement.address});
        }
        std::string& machineZone = std::ranges::find(m_site.machines, name->second, &lab::MachineSpec::name)->zone;
        if (placement.zone.empty() || !machineZone.empty() || zones.size() >= lab::Site::zonesMax)
            continue;
        std::string& zone = zones[(placement.isZoneAssumed ? server.site + "|" : "") + placement.zone];
        machineZone = zone = zone.empty() ? nameFor(placement.zone) : zone;
    }
    for (const deploy::DeployedServer& server : deployment.servers) {
        // Empty for another program whose machine is not part of the lab.
        const std::string machine = machineOf(server);
        for (const std::string& address : knownHostNames(server))
            m_machinesByAddress[address].insert(machine);
    }
}

std::string MachineMapping::machineOf(const deploy::DeployedServer& server) const
{
    const auto found =
        server.placement.machine.empty() ? m_machineNames.end() : m_machineNames.find(machineKey(server));
    return found == m_machineNames.end() ? std::string() : found->second;
}

void MachineMapping::assignPlacement(const deploy::DeployedServer& server, lab::NodeSpec& node) const
{
    const auto isReplica = [&](const deploy::DeployedServer& other) {
        return &other != &server && other.kind == server.kind && other.site == server.site;
    };
    node.machine = machineOf(server);
    node.hasOwnLocalhost = !node.machine.empty() && lint::hasOwnNetwork(server);
    node.mayShareMachine = server.placement.mayShareMachine && std::ranges::any_of(m_deployment.servers, isReplica);
    node.hasVolume = server.storage.outlivesServer != deploy::Tristate::No;
}

std::string MachineMapping::resolveMachine(const deploy::DeployedServer& from, const std::string& host) const
{
    if (lint::isLoopback(host)) // It is unknown whether running servers share their machine's localhost.
        return lint::hasOwnNetwork(from) || m_deployment.isRunning ? std::string() : machineOf(from);
    auto found = m_machinesByAddress.find(host);
    // Match "mon1.example.org" to the machine "mon1".
    if (found == m_machinesByAddress.end() && !lint::isIpLiteral(host)) {
        const std::string firstLabel = host.substr(0, host.find('.'));
        found = m_site.machine(firstLabel) != nullptr ? m_machinesByAddress.find(firstLabel) : found;
    }
    return found != m_machinesByAddress.end() && found->second.size() == 1 ? *found->second.begin() : std::string();
}

lab::Site MachineMapping::siteOf(const std::vector<lab::NodeSpec>& nodes) const
{
    lab::Site out = m_site;
    std::erase_if(out.machines, [&](const lab::MachineSpec& machine) {
        return !std::ranges::contains(nodes, machine.name, &lab::NodeSpec::machine);
    });
    return out.completedBy(nodes);
}

void MachineMapping::addAssumptionNotes(const std::vector<lab::NodeSpec>& nodes, ClusterNotes& notes) const
{
    const lab::Site site = siteOf(nodes);
    std::set<std::string> scheduledMachines, zones, declaredMachines, addressedMachines, sources, unknownPersistence,
        withoutMachine, sharing, withoutVolume;
    for (const deploy::DeployedServer& server : m_deployment.servers) {
        if (server.kind == deploy::ServerKind::Other)
            continue;
        if (server.storage.outlivesServer == deploy::Tristate::Unknown)
            unknownPersistence.insert(server.name);
        const lab::MachineSpec* machine = site.machine(machineOf(server));
        if (machine == nullptr)
            continue;
        if (server.placement.isZoneAssumed && !machine->zone.empty())
            zones.insert(machine->zone);
        (server.placement.source == PlacedBy::Scheduler ? scheduledMachines : declaredMachines).insert(machine->name);
        // Machines are known to be distinct if they come from the same set of files, or if their files give each an
        // address of its own. Running servers that were queried at different addresses may share a machine.
        for (const std::string& address : lint::machineAddressesOf(server))
            if (!m_deployment.isRunning && resolveMachine(server, address) == machine->name)
                addressedMachines.insert(machine->name);
        const std::string key = machineKey(server);
        if (server.placement.source != PlacedBy::Scheduler)
            sources.insert(key.substr(0, key.find('|')));
    }
    for (const lab::NodeSpec& node : nodes) {
        if (node.machine.empty() &&
            (node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager))
            withoutMachine.insert(node.name);
        if (node.mayShareMachine)
            sharing.insert(node.name);
        if (!node.hasVolume)
            withoutVolume.insert(node.name);
    }
    addNoteForNames(withoutVolume,
        I18n::tr("Without a volume: %1. Here each restart replaces the container, and loses its data."), notes);
    addNoteForNames(sharing, I18n::tr("These may share a machine, because nothing requires separate ones: %1."), notes);
    addNoteForNames(scheduledMachines,
        I18n::tr("A scheduler chooses the machines. HA Lab assumes %1, and lets servers share them where your files "
                 "allow it."),
        notes);
    addNoteForNames(zones, I18n::tr("Your files spread servers over zones, but name none. HA Lab assumes %1."), notes);
    if (sources.size() > 1 && declaredMachines.size() > 1 && declaredMachines != addressedMachines)
        addNoteForNames(declaredMachines,
            I18n::tr("It is not known whether these are different machines: %1. Here they are."), notes);
    addNoteForNames(
        withoutMachine, I18n::tr("The machine is not known of %1. Here no other node fails with it."), notes);
    addNoteForNames(
        unknownPersistence, I18n::tr("It is not known whether the data of %1 outlast a restart. Here they do."), notes);
}

} // namespace halab::convert
