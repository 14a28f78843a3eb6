#include "analysis/cluster/machines.h"

#include "analysis/cluster/server_node.h"
#include "base/words.h"
#include "check/server_facts.h"
#include "deploy/paths.h"

#include <algorithm>

namespace halab::deploy {

namespace machines_detail {

using By = Placement::By;

/// Returns the key that identifies the server's machine. It includes the site only if necessary, because two containers
/// of one machine can be on separate networks, which are separate sites.
std::string keyOf(const Server& server)
{
    const std::string& machine = server.placement.machine;
    const bool isNamedEverywhere = server.placement.by == By::Address || server.site.starts_with(machine);
    return isNamedEverywhere ? machine : server.site + "|" + machine;
}

/// Returns a short name, such as "mon1" for "Docker of compose project hosts/mon1". The only machine is called
/// "machine", because its folder name carries no information.
std::string shortName(const Placement& placement, bool isOnlyOne)
{
    std::string name = placement.machine.substr(0, placement.machine.find('|'));
    if (placement.by == By::Address)
        return "machine-" + name;
    for (const std::string_view begin : {"Docker of ", "Podman of ", "compose project "})
        if (name.starts_with(begin))
            name.erase(0, begin.size());
    if (isOnlyOne && name != placement.machine && placement.by == By::Files)
        return "machine";
    name = std::string(fileNameOf(name.substr(0, name.find(", "))));
    return name.empty() || name == "." || name == "this machine" ? "machine" : name;
}

bool hasOwnLocalhost(const Server& server) { return lint::isContainer(server) && !lint::isOnHostNetwork(server); }

/// Returns the names and addresses by which others may refer to the server or its machine.
std::set<std::string> addressesOf(const Server& server)
{
    std::set<std::string> out(server.names.begin(), server.names.end());
    if (server.placement.by != By::Scheduler)
        out.insert(server.placement.machine);
    for (const Published& port : server.published)
        out.insert(port.address);
    for (const char* name : {"web.listen-address", "cluster.listen-address", "cluster.advertise-address"})
        if (const Text* given = server.flag(name); given != nullptr && given->known)
            out.insert(lint::hostAndPort(given->value).host);
    std::erase_if(out, [](const std::string& one) { return one.empty() || one == "0.0.0.0" || one == "::"; });
    return out;
}

/// Appends `sentence` to `notes` with `names` in place of %1, unless `names` is empty.
void tellOf(const std::set<std::string>& names, const std::string& sentence, std::vector<std::string>& notes)
{
    if (!names.empty())
        notes.push_back(filled(sentence, {someOf(names)}));
}

} // namespace machines_detail

Machines::Machines(const Deployment& deployment, std::set<std::string>& taken)
    : m_deployment(deployment)
{
    namespace detail = machines_detail;
    std::set<std::string> used = taken;
    std::set<std::string> keys;
    for (const Server& server : deployment.servers) {
        used.insert(server.name);
        if (server.kind != Kind::Other)
            keys.insert(detail::keyOf(server));
    }
    const auto nameFor = [&](const std::string& wanted) { return *taken.insert(nodeName(wanted, used)).first; };
    std::map<std::string, std::string> zones;
    for (const Server& server : deployment.servers) {
        const Placement& placement = server.placement;
        if (server.kind == Kind::Other || placement.machine.empty())
            continue;
        const auto [name, isNew] = m_names.try_emplace(detail::keyOf(server));
        if (isNew) {
            name->second = nameFor(detail::shortName(placement, keys.size() == 1));
            m_site.machines.push_back({.name = name->second});
        }
        std::string& own = std::ranges::find(m_site.machines, name->second, &lab::MachineSpec::name)->zone;
        if (placement.zone.empty() || !own.empty() || zones.size() >= lab::Site::zonesMax)
            continue;
        std::string& zone = zones[(placement.isZoneAssumed ? server.site + "|" : "") + placement.zone];
        own = zone = zone.empty() ? nameFor(placement.zone) : zone;
    }
    for (const Server& server : deployment.servers) {
        // Empty for another program whose machine is not part of the lab.
        const std::string machine = machineOf(server);
        for (const std::string& address : detail::addressesOf(server))
            m_addresses[address].insert(machine);
    }
}

std::string Machines::machineOf(const Server& server) const
{
    const auto found = server.placement.machine.empty() ? m_names.end() : m_names.find(machines_detail::keyOf(server));
    return found == m_names.end() ? std::string() : found->second;
}

void Machines::place(const Server& server, lab::NodeSpec& node) const
{
    const auto isReplica = [&](const Server& one) {
        return &one != &server && one.kind == server.kind && one.site == server.site;
    };
    node.machine = machineOf(server);
    node.hasOwnLocalhost = !node.machine.empty() && machines_detail::hasOwnLocalhost(server);
    node.mayShareMachine = server.placement.mayShare && std::ranges::any_of(m_deployment.servers, isReplica);
    node.hasVolume = server.data.outlivesServer != Answer::No;
}

std::string Machines::at(const Server& from, const std::string& host) const
{
    if (lint::isLoopback(host)) // It is unknown whether running servers share their machine's localhost.
        return machines_detail::hasOwnLocalhost(from) || m_deployment.isRunning ? std::string() : machineOf(from);
    auto found = m_addresses.find(host);
    if (found == m_addresses.end() && !lint::isAddress(host)) { // Match "mon1.example.org" to the machine "mon1".
        const std::string first = host.substr(0, host.find('.'));
        found = m_site.machine(first) != nullptr ? m_addresses.find(first) : found;
    }
    return found != m_addresses.end() && found->second.size() == 1 ? *found->second.begin() : std::string();
}

lab::Site Machines::siteOf(const std::vector<lab::NodeSpec>& nodes) const
{
    lab::Site out = m_site;
    std::erase_if(out.machines, [&](const lab::MachineSpec& one) {
        return std::ranges::find(nodes, one.name, &lab::NodeSpec::machine) == nodes.end();
    });
    return out.completedBy(nodes);
}

void Machines::tell(const std::vector<lab::NodeSpec>& nodes, std::vector<std::string>& notes) const
{
    using machines_detail::By, machines_detail::tellOf;
    const lab::Site site = siteOf(nodes);
    std::set<std::string> chosen, zones, written, sources, unsure, nowhere, sharing, forgetful;
    for (const Server& server : m_deployment.servers) {
        if (server.kind == Kind::Other)
            continue;
        if (server.data.outlivesServer == Answer::Unknown)
            unsure.insert(server.name);
        const lab::MachineSpec* machine = site.machine(machineOf(server));
        if (machine == nullptr)
            continue;
        if (server.placement.isZoneAssumed && !machine->zone.empty())
            zones.insert(machine->zone);
        (server.placement.by == By::Scheduler ? chosen : written).insert(machine->name);
        // Machines from one set of files are known to be distinct. Those from two sets, or two addresses, may be the
        // same.
        const std::string key = machines_detail::keyOf(server);
        if (server.placement.by != By::Scheduler)
            sources.insert(key.substr(0, key.find('|')));
    }
    for (const lab::NodeSpec& node : nodes) {
        if (node.machine.empty() &&
            (node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager))
            nowhere.insert(node.name);
        if (node.mayShareMachine)
            sharing.insert(node.name);
        if (!node.hasVolume)
            forgetful.insert(node.name);
    }
    tellOf(forgetful, Words::tr("Without a volume: %1. Here each restart replaces the container, and loses its data."),
        notes);
    tellOf(sharing, Words::tr("These may share a machine, because nothing requires separate ones: %1."), notes);
    tellOf(chosen,
        Words::tr("A scheduler chooses the machines. HA Lab assumes %1, and lets servers share them where your files "
                  "allow it."),
        notes);
    tellOf(zones, Words::tr("Your files spread servers over zones, but name none. HA Lab assumes %1."), notes);
    if (sources.size() > 1 && written.size() > 1)
        tellOf(written, Words::tr("It is not known whether these are different machines: %1. Here they are."), notes);
    tellOf(nowhere, Words::tr("The machine is not known of %1. Here no other node fails with it."), notes);
    tellOf(unsure, Words::tr("It is not known whether the data of %1 outlast a restart. Here they do."), notes);
}

} // namespace halab::deploy
