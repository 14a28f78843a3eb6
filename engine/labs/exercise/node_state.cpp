#include "exercise/node_state.h"

namespace halab::lab {

std::string_view nodeStateName(NodeState state)
{
    switch (state) {
    case NodeState::Starting: return "starting";
    case NodeState::Settling: return "settling";
    case NodeState::Running: return "running";
    case NodeState::Stopping: return "stopping";
    case NodeState::Stopped: return "stopped";
    case NodeState::Killed: return "killed";
    case NodeState::Paused: return "paused";
    case NodeState::Failed: return "failed";
    }
    return {};
}

std::optional<NodeState> parseNodeState(std::string_view name)
{
    using enum NodeState;
    for (const NodeState state : {Starting, Settling, Running, Stopping, Stopped, Killed, Paused, Failed})
        if (nodeStateName(state) == name)
            return state;
    return std::nullopt;
}

} // namespace halab::lab
