#include "lab/runner/leftovers.h"

#include "base/words.h"
#include "cluster/nodes/faults.h"
#include "host/vocabulary.h"
#include "lab/evidence/absence.h"
#include "lab/words/event_words.h"

#include <algorithm>
#include <map>
#include <utility>

namespace halab::lab {

namespace leftovers_detail {

bool isUnwanted(const Event* command, const IsWanted& isWanted)
{
    return command && command->fieldText("by") == "student" && !isWanted(*command);
}

/// Returns the event that stopped, killed or paused `node`, or nullptr if it is in none of these states.
const Event* leavingOf(const std::string& node, const Evidence& evidence)
{
    static const std::map<NodeState, const char*> kinds{{NodeState::Stopped, kind::nodeStopped},
        {NodeState::Killed, kind::nodeKilled}, {NodeState::Paused, kind::nodePaused}};
    const auto found = kinds.find(evidence.state(node));
    return found == kinds.end()
        ? nullptr
        : evidence.events().last(found->second, [&](const Event& event) { return event.node == node; });
}

using Ends = std::pair<std::string, std::string>;

/// Returns, for each link that is still cut or blocked, the event that caused this in each affected direction.
std::map<Ends, std::vector<const Event*>> cutsOf(const Evidence& evidence)
{
    std::map<Ends, const Event*> newest;
    for (const auto& event : evidence.events().of(kind::linkChanged))
        if (!event.field("place"))
            newest[{event.fieldText("from"), event.fieldText("to")}] = &event;
    std::map<Ends, std::vector<const Event*>> out;
    for (const auto& [ends, event] : newest) {
        if (event->fieldText("state") == "cut" || event->field("blocked"))
            out[std::minmax(ends.first, ends.second)].push_back(event);
    }
    return out;
}

/// Returns the machines that `command` switches to `powerState` ("on" or "off"). Zones are expanded, because machines
/// switched off with their zone can be switched on singly, and vice versa.
std::vector<std::string> switchedBy(const LabCommand& command, const Site& site, const std::string& how)
{
    std::vector<std::string> out;
    for (const MachineSpec& one : site.machines)
        if ((command.fault == "machine." + how && one.name == command.place) ||
            (command.fault == "zone." + how && one.zone == command.place))
            out.push_back(one.name);
    return out;
}

/// Returns the `fault` events that can be undone and have not been.
std::vector<const Event*> standingFaults(const Evidence& evidence)
{
    const Site site = evidence.exercise().site.completedBy(evidence.exercise().nodes);
    std::map<std::string, const Event*> off; // by machine: the event that switched it off
    std::vector<const Event*> out;
    for (const auto& event : evidence.events().of(kind::fault)) {
        const auto now = commandIn(event);
        for (const auto& machine : switchedBy(now, site, "off"))
            off[machine] = &event;
        for (const auto& machine : switchedBy(now, site, "on"))
            off.erase(machine);
        std::erase_if(out, [&](const Event* earlier) {
            const auto before = commandIn(*earlier);
            const bool isOnAgain = !switchedBy(before, site, "off").empty() &&
                std::ranges::none_of(off, [&](const auto& machine) { return machine.second == earlier; });
            return undoes(event, *earlier) || isOnAgain ||
                (before.fault == now.fault && before.node == now.node && before.place == now.place);
        });
        if (const auto* fault = faultNamed(now.fault); fault && !fault->undo.empty())
            out.push_back(&event);
    }
    return out;
}

/// Returns the name of the fault command that undoes `command`, or an empty string.
std::string cureFor(const Event& command)
{
    const auto all = faults();
    const auto found = std::ranges::find_if(all, [&](const Fault& fault) {
        return command.kind == kind::fault ? fault.word == command.fieldText("fault")
                                           : fault.events.front() == command.kind && !fault.undo.empty();
    });
    return found == all.end() ? std::string() : std::string(found->undo);
}

std::string unaskedText(const std::string& state)
{
    return filled(Words::tr("%1, but this step does not ask for that.", "app-2 is stopped"), {state});
}

} // namespace leftovers_detail

std::vector<Obstacle> leftovers(const Evidence& evidence, const IsWanted& isWanted)
{
    namespace detail = leftovers_detail;
    std::vector<Obstacle> out;
    for (const auto& node : evidence.exercise().nodes) {
        const auto* command = detail::leavingOf(node.name, evidence);
        if (detail::isUnwanted(command, isWanted) && !command->field("place"))
            out.push_back({.text = detail::unaskedText(absenceInWords(node.name, evidence)),
                .node = node.name,
                .cure = detail::cureFor(*command)});
    }
    for (const auto& [ends, cuts] : detail::cutsOf(evidence)) {
        if (!std::ranges::all_of(cuts, [&](const Event* command) { return detail::isUnwanted(command, isWanted); }))
            continue;
        const Event& cut = *cuts.front();
        const auto text = cut.fieldText("state") == "cut" ? Words::tr("The link between %1 and %2 is cut")
                                                          : Words::tr("The link between %1 and %2 is closed for %3");
        const auto state = filled(text, {ends.first, ends.second, cut.fieldText("blocked")});
        out.push_back({.text = detail::unaskedText(state),
            .node = ends.first,
            .cure = detail::cureFor(cut),
            .other = ends.second});
    }
    for (const Event* event : detail::standingFaults(evidence)) {
        if (!detail::isUnwanted(event, isWanted))
            continue;
        const auto done = commandIn(*event);
        out.push_back({.text = detail::unaskedText(eventInWords(*event)),
            .node = done.node,
            .cure = detail::cureFor(*event),
            .other = done.other,
            .place = done.place});
    }
    return out;
}

Obstacle absenceOf(const std::string& node, const Evidence& evidence)
{
    const auto* leaving = leftovers_detail::leavingOf(node, evidence);
    const auto machine = leaving ? leaving->fieldText("place") : std::string();
    const auto* cure = !machine.empty() ? "machine.on" : evidence.state(node) == NodeState::Paused ? "resume" : "start";
    return {.text = absenceInWords(node, evidence) + ".", .node = node, .cure = cure, .place = machine};
}

} // namespace halab::lab
