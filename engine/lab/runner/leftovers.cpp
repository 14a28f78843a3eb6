#include "lab/runner/leftovers.h"

#include "base/words.h"
#include "host/vocabulary.h"
#include "lab/evidence/absence.h"

#include <algorithm>
#include <map>
#include <utility>

namespace halab::lab {

namespace leftovers_detail {

bool isUnwanted(const Event* command, const IsWanted& isWanted)
{
    return command && command->fieldText("by") == "student" && !isWanted(*command);
}

/// What has taken a node away; null where it is there, or did not start.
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

/// What has cut each link that is still cut, in one direction or both.
std::map<Ends, std::vector<const Event*>> cutsOf(const Evidence& evidence)
{
    std::map<Ends, const Event*> newest;
    for (const auto& event : evidence.events().of(kind::linkChanged))
        newest[{event.fieldText("from"), event.fieldText("to")}] = &event;
    std::map<Ends, std::vector<const Event*>> out;
    for (const auto& [ends, event] : newest) {
        if (event->fieldText("state") == "cut")
            out[std::minmax(ends.first, ends.second)].push_back(event);
    }
    return out;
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
        if (detail::isUnwanted(command, isWanted))
            out.push_back({.text = detail::unaskedText(absenceInWords(node.name, evidence)),
                .node = node.name,
                .cure = command->kind == kind::nodePaused ? "resume" : "start"});
    }
    for (const auto& [ends, cuts] : detail::cutsOf(evidence)) {
        if (!std::ranges::all_of(cuts, [&](const Event* command) { return detail::isUnwanted(command, isWanted); }))
            continue;
        const auto state = filled(Words::tr("The link between %1 and %2 is cut"), {ends.first, ends.second});
        out.push_back({.text = detail::unaskedText(state), .node = ends.first, .cure = "heal", .other = ends.second});
    }
    return out;
}

} // namespace halab::lab
