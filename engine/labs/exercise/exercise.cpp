#include "exercise/exercise.h"

#include "base/hash.h"
#include "base/text.h"
#include "exercise/question.h"

#include <algorithm>
#include <array>

namespace halab::lab {

bool isRole(std::string_view name)
{
    static constexpr std::array<std::string_view, 5> roles{"stopped", "survivor", "sender", "not-sender", "any"};
    return canNameNode(name) || std::ranges::contains(roles, name);
}

bool canNameNode(std::string_view role)
{
    return role == "first" || role == "second" || role == "holder" || role == "elected";
}

std::string localhostOf(const NodeSpec& node)
{
    return node.hasOwnLocalhost ? node.machine + "\n" + node.name : node.machine;
}

const MachineSpec* Site::machine(const std::string& name) const
{
    const auto found = std::ranges::find(machines, name, &MachineSpec::name);
    return found == machines.end() ? nullptr : &*found;
}

Status Site::has(bool isZone, const std::string& name) const
{
    if (isZone ? std::ranges::find(zones, name) != zones.end() : machine(name) != nullptr)
        return {};
    const std::string noun = isZone ? "zone" : "machine";
    const auto known = isZone ? joined(zones) : joined(machines, ", ", &MachineSpec::name);
    return fail(ErrorKind::NotFound,
        "there is no " + noun + " “" + name + "”; " +
            (known.empty() ? "this lab has no " + noun + "s" : "the " + noun + "s are: " + known));
}

Site Site::completedBy(const std::vector<NodeSpec>& nodes) const
{
    Site out = *this;
    for (const NodeSpec& node : nodes)
        if (!node.machine.empty() && !out.machine(node.machine))
            out.machines.push_back({.name = node.machine});
    for (const MachineSpec& machineSpec : out.machines)
        if (!machineSpec.zone.empty() && !std::ranges::contains(out.zones, machineSpec.zone))
            out.zones.push_back(machineSpec.zone);
    return out;
}

bool Exercise::hidesBySeed() const { return !setup.empty() && std::ranges::any_of(variables, &Variable::bySeed); }

bool Exercise::showsInAnyStep(bool TopologyDisplayOptions::*part) const
{
    return std::ranges::any_of(steps, [&](const Step& step) { return (step.picture ? *step.picture : picture).*part; });
}

const NodeSpec* Exercise::node(const std::string& name) const { return findNodeByName(nodes, name); }

bool Exercise::isCheckOfGoal(const Check& check) const
{
    return goal() != nullptr && std::ranges::contains(goal()->checks, check.id, &Check::id);
}

const Check* Exercise::check(const std::string& id) const
{
    for (const auto& step : steps) {
        for (const auto& check : step.checks) {
            if (check.id == id)
                return &check;
        }
    }
    return nullptr;
}

const Question* Exercise::question(const std::string& id) const
{
    for (const auto& step : steps) {
        for (const auto& check : step.checks) {
            for (const auto* const question : check.predicate->questions()) {
                if (question->id == id)
                    return question;
            }
        }
    }
    return nullptr;
}

std::string Exercise::variable(const std::string& name, std::uint64_t seed) const
{
    const auto variable = std::ranges::find(variables, name, &Variable::name);
    if (variable == variables.end() || variable->pool.empty())
        return {};
    auto leader = variable;
    while (!leader->like.empty()) // always refers to an earlier variable, so the loop ends
        leader = std::ranges::find(variables, leader->like, &Variable::name);
    const auto index = leader->bySeed ? fnv1a(leader->name + std::to_string(seed)) % leader->pool.size() : 0;
    return variable->pool[index];
}

bool runsOn(const std::vector<std::string>& runtimes, const std::string& runtime)
{
    const auto has = [&](std::string_view name) { return std::ranges::contains(runtimes, name); };
    return has(runtime) || (runtime == "binaries" && has("loopback"));
}

} // namespace halab::lab
