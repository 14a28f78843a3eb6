#include "lab/runner/leftovers.h"

#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "host/vocabulary.h"
#include "lab/evidence/node_availability.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <map>
#include <utility>

namespace halab::lab {

namespace {

bool isUnexpectedStudentCommand(const Event* command, const IsExpectedCommand& isExpected)
{
    return command && field::isByStudent(*command) && !isExpected(*command);
}

/// Returns the event that stopped, killed or paused `node`, or nullptr if it is in none of these states.
const Event* findNodeDownEvent(const std::string& node, const Evidence& evidence)
{
    static const std::map<NodeState, const char*> kinds{{NodeState::Stopped, kind::nodeStopped},
        {NodeState::Killed, kind::nodeKilled}, {NodeState::Paused, kind::nodePaused}};
    const auto found = kinds.find(evidence.state(node));
    return found == kinds.end()
        ? nullptr
        : evidence.events().last(found->second, [&](const Event& event) { return event.node == node; });
}

using LinkEnds = std::pair<std::string, std::string>;

/// Returns the links that are still cut or blocked. Each link maps to the responsible events, one per affected
/// direction.
std::map<LinkEnds, std::vector<const Event*>> activeLinkCuts(const Evidence& evidence)
{
    std::map<LinkEnds, const Event*> newest;
    for (const auto& event : evidence.events().of(kind::linkChanged))
        if (!event.field("place"))
            newest[{field::from(event), field::to(event)}] = &event;
    std::map<LinkEnds, std::vector<const Event*>> out;
    for (const auto& [ends, event] : newest) {
        if (field::state(*event) == "cut" || event->field("blocked"))
            out[std::minmax(ends.first, ends.second)].push_back(event);
    }
    return out;
}

/// Returns the machines on which `command` kills or starts all nodes, as `nodeEvent` says. A zone is expanded to its
/// machines, because a machine command can undo a zone command, and vice versa.
std::vector<std::string> machinesSwitchedBy(const LabCommand& command, const Site& site, std::string_view nodeEvent)
{
    const auto* fault = faultNamed(command.fault);
    if (fault == nullptr || !fault->targetsMachineOrZone() || !fault->records(nodeEvent))
        return {};
    std::vector<std::string> out;
    for (const MachineSpec& machine : site.machines)
        if ((fault->target == FaultDefinition::Target::Zone ? machine.zone : machine.name) == command.machineOrZone)
            out.push_back(machine.name);
    return out;
}

/// Returns the `fault` events that can be undone and have not been.
std::vector<const Event*> activeFaultEvents(const Evidence& evidence)
{
    const Site site = evidence.exercise().site.completedBy(evidence.exercise().nodes);
    std::map<std::string, const Event*> off; // by machine: the event that switched it off
    std::vector<const Event*> out;
    for (const auto& event : evidence.events().of(kind::fault)) {
        const auto current = commandFromFaultEvent(event);
        for (const auto& machine : machinesSwitchedBy(current, site, kind::nodeKilled))
            off[machine] = &event;
        for (const auto& machine : machinesSwitchedBy(current, site, kind::nodeStarted))
            off.erase(machine);
        std::erase_if(out, [&](const Event* earlier) {
            const auto before = commandFromFaultEvent(*earlier);
            const bool isOnAgain = !machinesSwitchedBy(before, site, kind::nodeKilled).empty() &&
                std::ranges::none_of(off, [&](const auto& machine) { return machine.second == earlier; });
            return undoes(event, *earlier) || isOnAgain ||
                (before.fault == current.fault && before.node == current.node &&
                    before.machineOrZone == current.machineOrZone);
        });
        if (const auto* fault = faultNamed(current.fault); fault && !fault->undoKeyword.empty())
            out.push_back(&event);
    }
    return out;
}

/// Returns the name of the lab command that undoes the fault recorded in the event `command`, such as "start" after a
/// stop. Returns an empty string if there is no such command.
std::string repairCommandFor(const Event& command)
{
    const auto allFaults = faults();
    const auto found = std::ranges::find_if(allFaults, [&](const FaultDefinition& fault) {
        return command.kind == kind::fault ? fault.keyword == command.fieldText("fault")
                                           : fault.eventKinds.front() == command.kind && !fault.undoKeyword.empty();
    });
    return found == allFaults.end() ? std::string() : std::string(found->undoKeyword);
}

std::string unrequestedFaultText(const std::string& state)
{
    return formatText(I18n::tr("%1, but this step does not ask for that.", "app-2 is stopped"), {state});
}

} // namespace

std::vector<Obstacle> findLeftoverFaults(const Evidence& evidence, const IsExpectedCommand& isExpected)
{
    std::vector<Obstacle> out;
    for (const auto& node : evidence.exercise().nodes) {
        const auto* command = findNodeDownEvent(node.name, evidence);
        if (isUnexpectedStudentCommand(command, isExpected) && !command->field("place"))
            out.push_back({.text = unrequestedFaultText(describeUnavailableNode(node.name, evidence)),
                .node = node.name,
                .repairAction = repairCommandFor(*command)});
    }
    for (const auto& [ends, cuts] : activeLinkCuts(evidence)) {
        if (!std::ranges::all_of(
                cuts, [&](const Event* command) { return isUnexpectedStudentCommand(command, isExpected); }))
            continue;
        const Event& cut = *cuts.front();
        const auto text = field::state(cut) == "cut" ? I18n::tr("The link between %1 and %2 is cut")
                                                     : I18n::tr("The link between %1 and %2 is closed for %3");
        const auto state = formatText(text, {ends.first, ends.second, cut.fieldText("blocked")});
        out.push_back({.text = unrequestedFaultText(state),
            .node = ends.first,
            .repairAction = repairCommandFor(cut),
            .otherNode = ends.second});
    }
    for (const Event* event : activeFaultEvents(evidence)) {
        if (!isUnexpectedStudentCommand(event, isExpected))
            continue;
        const auto performed = commandFromFaultEvent(*event);
        out.push_back({.text = unrequestedFaultText(formatEventText(*event)),
            .node = performed.node,
            .repairAction = repairCommandFor(*event),
            .otherNode = performed.otherNode,
            .machineOrZone = performed.machineOrZone});
    }
    return out;
}

Obstacle nodeDownObstacle(const std::string& node, const Evidence& evidence)
{
    const auto* downEvent = findNodeDownEvent(node, evidence);
    const auto machine = downEvent ? downEvent->fieldText("place") : std::string();
    const auto* repair = !machine.empty()           ? "machine.on"
        : evidence.state(node) == NodeState::Paused ? "resume"
                                                    : "start";
    return {.text = describeUnavailableNode(node, evidence) + ".",
        .node = node,
        .repairAction = repair,
        .machineOrZone = machine};
}

} // namespace halab::lab
