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

} // namespace halab::lab
