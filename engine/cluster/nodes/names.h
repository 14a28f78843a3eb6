#pragma once

// `names` of a node in lab.yaml: what the others' configurations call it. They are found in the lab alone.

#include "base/result.h"
#include "exercise/exercise.h"
#include "host/kernel/aliases.h"
#include "host/world.h"

#include <set>
#include <string>
#include <vector>

namespace halab::lab {

/// "hooks.slack.com", "mail.example.com:587", or "192.0.2.11:9095:9093", whose last number is the node's own port (as
/// `docker run --publish` has it). The error is a sentence.
Result<HostAlias> readAlias(const std::string& name);

/// Who is meant by a place in a node's configuration.
class NodeNames {
public:
    explicit NodeNames(const std::vector<NodeSpec>& nodes);

    /// By their names, in the order of the lab; none where it is nobody of the lab.
    std::vector<std::string> at(const NodeSpec& asking, const Endpoint& place) const;
    /// The same of "host:port".
    std::vector<std::string> at(const NodeSpec& asking, const std::string& place) const;

private:
    std::set<std::string> m_nodes;
    kernel::Aliases m_aliases;
};

/// All names of a node with their ports. One that the node does not listen on leads to its web port.
std::vector<HostAlias> aliasesOf(const NodeSpec& node);

} // namespace halab::lab
