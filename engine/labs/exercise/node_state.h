#pragma once

// The kinds of nodes in a lab, and the states of their lifecycle.

#include <optional>
#include <string_view>

namespace halab::lab {

enum class NodeKind { Prometheus, Alertmanager, Receiver, Target, Balancer, Store, Kubernetes };
enum class NodeState { Starting, Settling, Running, Stopping, Stopped, Killed, Paused, Failed };

std::string_view nodeStateName(NodeState state); ///< Returns the lower-case name of `state`, such as "settling".
/// Returns the state with this name, or std::nullopt.
std::optional<NodeState> parseNodeState(std::string_view name);

} // namespace halab::lab
