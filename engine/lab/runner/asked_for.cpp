#include "lab/runner/asked_for.h"

#include "cluster/nodes/faults.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <vector>

namespace halab::lab {

namespace asked_for_detail {

const Event* commandAt(EventId id, const Evidence& evidence)
{
    std::set<std::string_view> kinds{kind::fault, kind::silenceCreated, kind::answerGiven};
    for (const Fault& fault : faults())
        kinds.insert(fault.events.begin(), fault.events.end());
    for (const auto kind : kinds) {
        if (const auto* event = evidence.events().first(kind, id, [&](const Event& one) { return one.id == id; }))
            return event;
    }
    return nullptr;
}

/// Returns true if the node of `event` went down or came up with the machine or zone `targetName`.
bool isInPlace(const Event& event, const Fault& fault, const std::string& place, const Evidence& evidence)
{
    const auto* machine = evidence.exercise().site.machine(event.fieldText("place"));
    return machine && (fault.target == Fault::Target::Zone ? machine->zone : machine->name) == place;
}

bool isOnLink(const Event& event, const LabCommand& command, const Evidence& evidence)
{
    const auto joins = [&](const char* from, const char* to) {
        return wasNamed(event.fieldText(from), command.node, event, evidence) &&
            wasNamed(event.fieldText(to), command.other, event, evidence);
    };
    const bool heals = event.fieldText("state") == "healthy";
    return (command.fault == "link" || heals == (command.fault == "heal")) &&
        (joins("from", "to") || joins("to", "from"));
}

bool leadsTo(const Action& action, const Event& event, const Evidence& evidence)
{
    if (action.kind == Action::Kind::Answer)
        return event.kind == kind::answerGiven && event.fieldText("id") == action.id;
    if (action.kind == Action::Kind::SilenceCreate)
        return event.kind == kind::silenceCreated;
    const auto* fault = action.kind == Action::Kind::Fault ? faultNamed(action.command.fault) : nullptr;
    if (fault && event.kind == kind::fault) {
        const auto done = commandIn(event);
        return done.fault == fault->word &&
            (fault->isOfPlace() ? done.place == action.command.place
                                : wasNamed(done.node, action.command.node, event, evidence));
    }
    if (!fault || std::ranges::find(fault->events, event.kind) == fault->events.end())
        return false;
    if (fault->isOfPlace())
        return isInPlace(event, *fault, action.command.place, evidence);
    if (event.kind == kind::linkChanged)
        return isOnLink(event, action.command, evidence);
    return wasNamed(event.node, action.command.node, event, evidence) &&
        (event.kind != kind::configChanged || event.fieldText("file") == action.command.file);
}

} // namespace asked_for_detail

bool asksFor(const Step& step, EventId command, const Evidence& evidence)
{
    const auto* event = asked_for_detail::commandAt(command, evidence);
    return event && std::ranges::any_of(step.solve, [&](const Action& action) {
        return asked_for_detail::leadsTo(action, *event, evidence);
    });
}

bool accepts(const Step& step, const Event& command, const Evidence& evidence)
{
    const auto isPartOfIt = [&](const Event& event) {
        const auto leadsTo = [&](const Action& action) { return asked_for_detail::leadsTo(action, event, evidence); };
        return std::ranges::any_of(step.solve, leadsTo) || std::ranges::any_of(step.play, leadsTo) ||
            (step.anchor && fits(event, *step.anchor, evidence));
    };
    if (command.kind != kind::nodeStopped && command.kind != kind::nodeKilled)
        return isPartOfIt(command);
    auto twin = command;
    twin.kind = command.kind == kind::nodeStopped ? kind::nodeKilled : kind::nodeStopped;
    return isPartOfIt(command) || isPartOfIt(twin);
}

bool takesBack(const Event& event, const Event& earlier)
{
    static const std::map<std::string_view, std::vector<std::string_view>> endedBy{
        {kind::nodeStopping, {kind::nodeStarted}}, {kind::nodeStopped, {kind::nodeStarted}},
        {kind::nodeKilled, {kind::nodeStarted}}, {kind::nodeFailed, {kind::nodeStarted}},
        {kind::flagsChanged, {kind::nodeStarted}}, {kind::nodePaused, {kind::nodeResumed, kind::nodeKilled}},
        {kind::nodeStarted, {kind::nodeStopping, kind::nodeKilled, kind::nodePaused, kind::nodeFailed}},
        {kind::nodeResumed, {kind::nodeStopping, kind::nodeKilled, kind::nodePaused}}};
    const auto isSame = [&](const char* field) { return event.fieldText(field) == earlier.fieldText(field); };
    if (event.kind == kind::linkChanged)
        return earlier.kind == event.kind && isSame("from") && isSame("to") && !isSame("state");
    if (event.kind == kind::fault)
        return undoes(event, earlier);
    if (event.kind == kind::silenceExpired)
        return (earlier.kind == kind::silenceCreated || earlier.kind == kind::silenceMerged) && isSame("id");
    const auto ends = endedBy.find(earlier.kind);
    return ends != endedBy.end() && event.node == earlier.node &&
        std::ranges::find(ends->second, event.kind) != ends->second.end();
}

} // namespace halab::lab
