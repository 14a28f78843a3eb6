#include "lab/runner/expected_commands.h"

#include "cluster/nodes/faults.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <vector>

namespace halab::lab {

namespace {

const Event* findCommandEvent(EventId id, const Evidence& evidence)
{
    std::set<std::string_view> kinds{kind::fault, kind::silenceCreated, kind::answerGiven};
    for (const FaultDefinition& fault : faults())
        kinds.insert(fault.eventKinds.begin(), fault.eventKinds.end());
    for (const auto kind : kinds) {
        if (const auto* event =
                evidence.events().first(kind, id, [&](const Event& candidate) { return candidate.id == id; }))
            return event;
    }
    return nullptr;
}

/// Returns true if `event` reports that a node went down or came up together with its machine, and that machine matches
/// `targetName`. For a zone fault, `targetName` is compared with the machine's zone, and otherwise with the machine's
/// name.
bool isOnMachineOrZone(
    const Event& event, const FaultDefinition& fault, const std::string& targetName, const Evidence& evidence)
{
    const auto* machine = evidence.exercise().site.machine(event.fieldText("place"));
    return machine && (fault.target == FaultDefinition::Target::Zone ? machine->zone : machine->name) == targetName;
}

bool matchesLinkCommand(const Event& event, const LabCommand& command, const Evidence& evidence)
{
    const auto matchesEnds = [&](const std::string& from, const std::string& to) {
        return wasNamed(from, command.node, event, evidence) && wasNamed(to, command.otherNode, event, evidence);
    };
    const bool restoresLink = field::state(event) == "healthy";
    const FaultDefinition& fault = *faultNamed(command.fault);
    return (fault.target == FaultDefinition::Target::Link || restoresLink == fault.undoesAnother()) &&
        (matchesEnds(field::from(event), field::to(event)) || matchesEnds(field::to(event), field::from(event)));
}

bool actionProducesEvent(const Action& action, const Event& event, const Evidence& evidence)
{
    if (action.kind == Action::Kind::Answer)
        return event.kind == kind::answerGiven && field::id(event) == action.id;
    if (action.kind == Action::Kind::SilenceCreate)
        return event.kind == kind::silenceCreated;
    const auto* fault = action.kind == Action::Kind::Fault ? faultNamed(action.command.fault) : nullptr;
    if (fault && event.kind == kind::fault) {
        const auto performed = commandFromFaultEvent(event);
        return performed.fault == fault->keyword &&
            (fault->targetsMachineOrZone() ? performed.machineOrZone == action.command.machineOrZone
                                           : wasNamed(performed.node, action.command.node, event, evidence));
    }
    if (!fault || !std::ranges::contains(fault->eventKinds, event.kind))
        return false;
    if (fault->targetsMachineOrZone())
        return isOnMachineOrZone(event, *fault, action.command.machineOrZone, evidence);
    if (event.kind == kind::linkChanged)
        return matchesLinkCommand(event, action.command, evidence);
    return wasNamed(event.node, action.command.node, event, evidence) &&
        (event.kind != kind::configChanged || event.fieldText("file") == action.command.file);
}

/// Returns the student's first command that takes `command` back, or nullptr.
const Event* findUndoingCommand(const Event& command, const Evidence& evidence)
{
    const Event* out = nullptr;
    for (const auto* eventKind : {kind::nodeStarted, kind::nodeStopping, kind::nodeKilled, kind::nodePaused,
             kind::nodeResumed, kind::linkChanged, kind::fault}) {
        const auto* found = evidence.events().first(eventKind, command.id + 1,
            [&](const Event& event) { return undoesCommand(event, command) && field::isByStudent(event); });
        if (found && (!out || found->id < out->id))
            out = found;
    }
    return out;
}

} // namespace

const Event* findRepeatedAnchor(const Step& step, EventId anchor, const Evidence& evidence)
{
    const auto* first = firstFit(*step.anchor, anchor, evidence);
    const auto* undo = first && first->id == anchor ? findUndoingCommand(*first, evidence) : nullptr;
    const auto* second = undo ? firstFit(*step.anchor, undo->id + 1, evidence) : nullptr;
    if (!second || !field::isByStudent(*second))
        return nullptr;
    const auto produces = [&evidence](const Event& event) {
        return [&](const Action& action) { return actionProducesEvent(action, event, evidence); };
    };
    const auto firstAction = std::ranges::find_if(step.solve, produces(*first));
    const bool isSolution =
        firstAction != step.solve.end() && std::any_of(std::next(firstAction), step.solve.end(), produces(*second));
    return isSolution ? nullptr : second;
}

bool isStudentAction(const Event& event)
{
    const auto actor = field::actor(event);
    return actor == "student" || actor == "api";
}

bool isInSolution(const Step& step, EventId command, const Evidence& evidence)
{
    const auto* event = findCommandEvent(command, evidence);
    return event && std::ranges::any_of(step.solve, [&](const Action& action) {
        return actionProducesEvent(action, *event, evidence);
    });
}

bool isAcceptedByStep(const Step& step, const Event& command, const Evidence& evidence)
{
    const auto isExpected = [&](const Event& event) {
        const auto producesEvent = [&](const Action& action) { return actionProducesEvent(action, event, evidence); };
        return std::ranges::any_of(step.solve, producesEvent) || std::ranges::any_of(step.play, producesEvent) ||
            (step.anchor && fits(event, *step.anchor, evidence));
    };
    if (command.kind != kind::nodeStopped && command.kind != kind::nodeKilled)
        return isExpected(command);
    auto equivalent = command;
    equivalent.kind = command.kind == kind::nodeStopped ? kind::nodeKilled : kind::nodeStopped;
    return isExpected(command) || isExpected(equivalent);
}

bool undoesCommand(const Event& event, const Event& earlier)
{
    static const std::map<std::string_view, std::vector<std::string_view>> endedBy{
        {kind::nodeStopping, {kind::nodeStarted}}, {kind::nodeStopped, {kind::nodeStarted}},
        {kind::nodeKilled, {kind::nodeStarted}}, {kind::nodeFailed, {kind::nodeStarted}},
        {kind::flagsChanged, {kind::nodeStarted}}, {kind::nodePaused, {kind::nodeResumed, kind::nodeKilled}},
        {kind::nodeStarted, {kind::nodeStopping, kind::nodeKilled, kind::nodePaused, kind::nodeFailed}},
        {kind::nodeResumed, {kind::nodeStopping, kind::nodeKilled, kind::nodePaused}}};
    if (event.kind == kind::linkChanged)
        return earlier.kind == event.kind && field::from.isEqualIn(event, earlier) &&
            field::to.isEqualIn(event, earlier) && !field::state.isEqualIn(event, earlier);
    if (event.kind == kind::fault)
        return undoes(event, earlier);
    if (event.kind == kind::silenceExpired)
        return (earlier.kind == kind::silenceCreated || earlier.kind == kind::silenceMerged) &&
            field::id.isEqualIn(event, earlier);
    const auto ends = endedBy.find(earlier.kind);
    return ends != endedBy.end() && event.node == earlier.node && std::ranges::contains(ends->second, event.kind);
}

} // namespace halab::lab
