// Assigns the exported servers to machines and zones.

#include "base/text.h"
#include "base/visible.h"
#include "export/plan.h"

#include <algorithm>
#include <cctype>
#include <set>

namespace halab::deploy {

namespace seats_detail {

/// Returns the server's sanitized placement if it comes from a lab's design, otherwise an empty one. Placements in
/// other deployments are ignored, because the export is meant to improve on them.
Placement designOf(const Member& member)
{
    const bool isDesigned = member.server != nullptr && member.server->placement.by == Placement::By::Design;
    Placement out = isDesigned ? member.server->placement : Placement{};
    const auto isOdd = [](unsigned char c) { return std::isalnum(c) == 0 && c != '.' && c != '_'; };
    std::ranges::replace_if(out.zone, isOdd, '-'); // the zone may appear in a shell script
    out.machine = visibleLine(out.machine);
    return out;
}

void addDesignedMachines(Plan& plan)
{
    for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager})
        for (const Member& member : fleet->members)
            if (auto its = designOf(member); !its.machine.empty() &&
                std::ranges::find(plan.designed, its.machine, &Placement::machine) == plan.designed.end())
                plan.designed.push_back(std::move(its));
    const auto order = [](const Placement& one) { return std::pair(one.machine.size(), one.machine); }; // 2 before 10
    std::ranges::sort(plan.designed, {}, order);
}

/// Gives each member a separate machine, preferably its designed one. Appends to `machines` if needed.
void seat(Fleet& fleet, std::vector<Placement>& machines)
{
    std::set<std::size_t> taken;
    std::vector<Member*> standing;
    for (Member& member : fleet.members) {
        const std::string wanted = designOf(member).machine;
        const auto found = std::ranges::find(machines, wanted, &Placement::machine);
        member.machine = static_cast<std::size_t>(found - machines.begin());
        if (wanted.empty() || !taken.insert(member.machine).second)
            standing.push_back(&member);
    }
    for (Member* member : standing) {
        const std::string zone = designOf(*member).zone;
        std::size_t free = 0;
        while (taken.contains(free) || (free < machines.size() && !zone.empty() && machines[free].zone != zone))
            ++free;
        if (free == machines.size())
            machines.push_back({.zone = zone});
        taken.insert(member->machine = free);
    }
}

} // namespace seats_detail

const Member* Fleet::on(std::size_t machine) const
{
    const auto found = std::ranges::find(members, machine, &Member::machine);
    return found == members.end() ? nullptr : &*found;
}

void planSeats(Plan& plan)
{
    seats_detail::addDesignedMachines(plan);
    seats_detail::seat(plan.prometheus, plan.designed);
    seats_detail::seat(plan.alertmanager, plan.designed);
}

std::size_t machinesNeeded(const Deployment& deployment)
{
    Plan plan;
    for (Fleet* fleet : {&plan.prometheus, &plan.alertmanager})
        for (const Server* server : deployment.ofKind(fleet->kind))
            fleet->members.push_back({.server = server, .name = {}, .host = {}});
    planSeats(plan);
    return plan.machineCount();
}

void tellSeats(const Target& target, const Plan& plan, Export& out)
{
    if (plan.manner.hasReceiver) // single-machine target; its README says so
        return;
    const auto nameOf = [](std::size_t machine) { return "machine-" + std::to_string(machine + 1); };
    for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager})
        for (const Member& member : fleet->members) {
            const std::string wanted = seats_detail::designOf(member).machine;
            if (!wanted.empty() && plan.designed[member.machine].machine != wanted)
                out.changed.push_back("`" + member.server->name + "` shares the machine `" + wanted +
                    "` with another server of its kind. Here it runs on " +
                    (target.asksForMachines ? "`" + nameOf(member.machine) + "`." : "another node."));
        }
    std::vector<std::string> renamed;
    for (std::size_t i = 0; target.asksForMachines && i < plan.designed.size(); ++i)
        if (const std::string& name = plan.designed[i].machine; !name.empty() && name != nameOf(i))
            renamed.push_back("`" + name + "` is `" + nameOf(i) + "`");
    if (!renamed.empty())
        out.changed.push_back("The machines have numbers here: " + joined(renamed) + ".");
}

std::string zoneSpread(const Fleet& fleet, std::string_view labels, std::size_t indent)
{
    std::set<std::string> zones;
    for (const Member& member : fleet.members)
        if (member.server != nullptr && !member.server->placement.zone.empty())
            zones.insert(member.server->placement.zone);
    if (zones.size() < 2)
        return {};
    constexpr std::string_view text =
        R"(@_@# Spreads the pods evenly over the zones. With fewer than @N@ zones, some pods never start.
@_@topologySpreadConstraints:
@_@- topologyKey: topology.kubernetes.io/zone
@_@  maxSkew: 1
@_@  minDomains: @N@
@_@  whenUnsatisfiable: DoNotSchedule
@_@  labelSelector:
@_@    matchLabels: {app.kubernetes.io/name: @NAME@@MORE@}
)";
    return fillBlanks(text,
        {{"_", std::string(indent, ' ')}, {"N", std::to_string(zones.size())},
            {"NAME", fleet.kind == Kind::Prometheus ? "prometheus" : "alertmanager"}, {"MORE", std::string(labels)}});
}

} // namespace halab::deploy
