#include "lab/evidence/node_availability.h"

#include "base/i18n.h"

namespace halab::lab {

bool isNodeUnavailable(NodeState state)
{
    return state == NodeState::Stopped || state == NodeState::Killed || state == NodeState::Paused ||
        state == NodeState::Failed;
}

std::vector<std::string> unavailableNodes(const std::vector<std::string>& names, const Evidence& evidence)
{
    std::vector<std::string> out;
    for (const auto& reference : names) {
        const auto name = reference == "any" ? std::nullopt : resolveName(reference, evidence);
        if (name && evidence.exercise().node(*name) && isNodeUnavailable(evidence.state(*name)))
            out.push_back(*name);
    }
    return out;
}

std::string describeUnavailableNode(const std::string& node, const Evidence& evidence)
{
    const auto state = evidence.state(node);
    const auto text = state == NodeState::Failed ? I18n::tr("%1 did not start")
        : state == NodeState::Killed             ? I18n::tr("%1 was killed")
        : state == NodeState::Paused             ? I18n::tr("%1 is paused")
                                                 : I18n::tr("%1 is stopped");
    return formatText(text, {node});
}

} // namespace halab::lab
