#pragma once

// The table of node kinds, which all lab code uses. A new kind needs a NodeKind value, an entry here, an
// implementation, and a style entry in app/gui/kit/theme.

#include "exercise/exercise.h"
#include "host/host.h"
#include "host/node.h"

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// Describes a command-line flag of a node's program.
struct FlagInfo {
    std::string name, defaultValue; ///< The flag's name without leading dashes, and its default value.
    std::string description;
};

/// The static properties and factory functions of one node kind.
struct NodeKindInfo {
    NodeKind kind;
    std::string_view keyword; ///< identifies the kind in lab.yaml, traces, recordings, journals and class previews
    std::string_view displayName; ///< The name of the node kind as shown to users, such as "load balancer".
    std::string_view firstNodeName; ///< the name of the first node of this kind in a cluster
    std::uint16_t webPort; ///< the port of the HTTP API inside the lab
    std::uint16_t secondaryPort = 0; ///< the gossip or SMTP port; 0 if there is none
    const char* readyPath; ///< the HTTP path of the readiness check
    std::span<const char* const> polledPaths = {}; ///< API paths that the lab polls for display
    /// Name of the flag that lists the Alertmanagers to which this kind of node forwards alerts. Empty if there is no
    /// such flag.
    std::string_view targetFlag = {};
    bool answersQueries = false; ///< true if it serves PromQL queries
    /// possible file names of the real program; empty if only HA Lab implements it
    std::span<const char* const> binaryNames = {};
    /// Validates the command-line arguments for this kind of node. If they are invalid, the error has the message that
    /// the node's program would print.
    Status (*validateArguments)(const std::vector<std::string>& arguments);
    std::vector<FlagInfo> (*flags)();
    Result<std::unique_ptr<Node>> (*createNode)(const NodeSpec& spec, Host& host);
};

std::span<const NodeKindInfo> kinds();
const NodeKindInfo& kindOf(NodeKind kind);
/// Returns the kind with this keyword, or nullptr.
const NodeKindInfo* kindNamed(std::string_view keyword);

std::vector<NodeKind> allNodeKinds();
/// Returns the kinds of lab nodes that serve PromQL queries.
std::vector<NodeKind> queryableKinds();

/// Returns the route prefix that the node's flags set, such as "/alertmanager", or an empty string for the root.
std::string webPathOf(const NodeSpec& node);

/// Formats a flag as the command-line argument "--name=value". The value "true" gives "--name", and "false" gives
/// "--no-name".
std::string formatFlagArgument(const std::string& flag, const std::string& value);
/// Returns `arguments` with the values of `flags` replaced in place. New flags are appended.
std::vector<std::string> withFlags(std::vector<std::string> arguments, const FlagValues& flags);

} // namespace halab::lab
