// The form of a machine: its host name, IP address and zone.
#include "base/i18n.h"
#include "cluster/design/design.h"
#include "cluster/design/forms/form_definition.h"
#include "cluster/nodes/names.h"

#include <algorithm>

namespace halab::lab {

namespace {

FormValues readMachine(const FormContext& context)
{
    const MachineSpec* machine = context.design.site.machine(context.name);
    return {{nameField, context.name}, {"address", machine ? machine->address : ""},
        {"zone", machine ? machine->zone : ""}};
}

std::string findMachineAddressProblem(const FormContext& context, const std::string& address)
{
    if (address.empty())
        return {};
    if (!isPlainIpAddress(address))
        return I18n::tr("Enter an IP address, such as 10.0.0.11.");
    for (const MachineSpec& other : context.design.site.machines)
        if (other.name != context.name && (other.address == address || other.name == address))
            return formatText(I18n::tr("%1 already has this address."), {other.name});
    return {};
}

std::vector<FormField> listMachineFields(const FormContext& context, const FormValues& values)
{
    const auto& [title, site, nodes, origin] = context.design;
    const std::string name = formValue(values, nameField), zone = formValue(values, "zone");
    const auto validName = validateNewMachineName(site, nodes, name);
    const bool isValidZone = zone.empty() || std::ranges::contains(site.zones, zone) ||
        (validateNewName(site, nodes, zone) && zone != name && site.zones.size() < designedZonesMax);
    return {{.key = nameField,
                .label = I18n::tr("Host name"),
                .placeholder = "mon1.example.org",
                .problem = validName ? "" : validName.error().message},
        {.key = "address",
            .label = I18n::tr("IP address"),
            .placeholder = "10.0.0.11",
            .hint = I18n::tr("Alertmanagers need it to gossip. If you leave it empty, the export asks for it."),
            .problem = findMachineAddressProblem(context, formValue(values, "address"))},
        {.key = "zone",
            .label = I18n::tr("Zone"),
            .placeholder = I18n::tr("optional"),
            .hint = I18n::tr("The machines of a zone fail together."),
            .problem = isValidZone
                ? ""
                : I18n::tr("Use an unused name of lower-case letters, digits and dashes, as in eu-west-1.")}};
}

/// Puts the first Prometheus and the first Alertmanager that have no machine on `machine`.
void adoptUnplacedServers(ClusterDesign& design, const std::string& machine)
{
    for (const NodeKind kind : {NodeKind::Prometheus, NodeKind::Alertmanager}) {
        const auto server = std::ranges::find_if(
            design.nodes, [&](const NodeSpec& node) { return node.kind == kind && node.machine.empty(); });
        auto moved = design;
        if (server != design.nodes.end() &&
            applySiteEdit(moved.site, moved.nodes, {.verb = DesignEdit::move, .name = server->name, .to = machine}))
            design = std::move(moved);
    }
}

Status writeMachine(ClusterDesign& design, NodeSpec* /*server*/, const FormChange& change)
{
    const std::string &name = change.after.at(nameField), &zone = change.after.at("zone");
    const auto current = change.isNew() ? applySiteEdit(design.site, design.nodes, {.verb = DesignEdit::addMachine})
                                        : Result<std::string>(change.name);
    HALAB_TRY(current);
    if (*current != name)
        HALAB_TRY(applySiteEdit(design.site, design.nodes, {.verb = DesignEdit::rename, .name = *current, .to = name}));
    MachineSpec& machine = *std::ranges::find(design.site.machines, name, &MachineSpec::name);
    machine.address = change.after.at("address");
    const std::string formerZone = std::exchange(machine.zone, zone);
    if (!zone.empty() && !std::ranges::contains(design.site.zones, zone))
        design.site.zones.push_back(zone);
    if (change.isNew())
        adoptUnplacedServers(design, name);
    else if (!std::ranges::contains(design.site.machines, formerZone, &MachineSpec::zone))
        std::erase(design.site.zones, formerZone);
    return {};
}

} // namespace

const FormDefinition machineForm{.kind = PartKind::Machine,
    .keyword = "machine",
    .serverKind = {},
    .list = nullptr,
    .read = readMachine,
    .fields = listMachineFields,
    .write = writeMachine,
    .remove = nullptr};

} // namespace halab::lab
