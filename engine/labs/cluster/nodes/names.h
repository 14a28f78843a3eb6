#pragma once

// Resolves the `names` of nodes in lab.yaml: the aliases that other nodes' configurations use. They resolve only inside
// the lab.

#include "base/result.h"
#include "exercise/exercise.h"
#include "host/kernel/aliases.h"
#include "host/world.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

/// Parses "hooks.slack.com", "mail.example.com:587" or "192.0.2.11:9095:9093". In the last form, the final number is
/// the node's own port, as in `docker run --publish`. Errors are user-facing.
Result<HostAlias> parseHostAlias(const std::string& name);

/// Returns true for an IPv4 or IPv6 address without a zone, which is safe in a shell and in a configuration file.
bool isPlainIpAddress(const std::string& text);

/// Finds the nodes that an address in a node's configuration refers to.
class NodeNameResolver {
public:
    explicit NodeNameResolver(const std::vector<NodeSpec>& nodes);

    /// Returns the names of the nodes that `from` reaches at `address`, in lab order. Empty if it is not a lab node.
    std::vector<std::string> resolve(const NodeSpec& from, const Endpoint& address) const;
    /// Returns the names of the lab nodes that the node `from` reaches at `address`, given as "host:port".
    std::vector<std::string> resolve(const NodeSpec& from, const std::string& address) const;
    /// Returns the port in `address` if that names a node directly, and the node does not serve HTTP there. Otherwise
    /// returns 0.
    std::uint16_t findWrongWebPort(const NodeSpec& from, const std::string& address) const;

private:
    std::map<std::string, std::uint16_t> m_webPorts; ///< By node name.
    kernel::HostAliasTable m_aliases;
};

/// Returns all host aliases of `node`, each with its destination port on the node. The destination is the first of
/// these that applies:
/// 1. The destination port that the alias specifies.
/// 2. The alias's own port, if the node listens on that port.
/// 3. The node's web port.
std::vector<HostAlias> aliasesOf(const NodeSpec& node);

} // namespace halab::lab
