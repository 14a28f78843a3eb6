#pragma once

// A command to a running lab, and who issues it. The available commands are in cluster/nodes/faults.h.

#include "base/time.h"
#include "host/links.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

/// Who issued a command. The actor is recorded in the trace, and some checks require a particular actor.
enum class Actor {
    Student,
    /// The lab issued the command while solving an exercise step automatically.
    Solve,
    /// The lab itself.
    Lab,
    Setup, ///< The exercise's hidden setup actions, which create the faults that the student has to diagnose.
    Kubernetes, ///< The simulated Kubernetes, acting on its own.
};

/// Maps each flag name to all its values. An empty list removes the flag.
using FlagValues = std::map<std::string, std::vector<std::string>>;

/// A request to inject or repair a fault, with its arguments.
struct LabCommand {
    std::string fault; ///< The command's keyword, e.g. "kill".
    /// The name of the node that the command acts on. For a command on a network link, this is the link's source node.
    std::string node;
    /// For a command that affects a network link: the name of the node at the link's destination.
    std::string otherNode;
    LinkFaults link{}; ///< For the "link" command: the network faults to apply to the link.
    Duration duration{}; ///< The argument of commands such as "skew" and "restart.slow".
    std::string file{}; ///< For "config.set": the node's file to change.
    std::string path{}; ///< For "config.set": a YAML path such as "route.group_wait", or empty for the entire file.
    std::string text{}; ///< For "config.set": the new value or file content.
    FlagValues flags{}; ///< For "args.set": the flags to change.
    std::string machineOrZone{}; ///< The target of a machine or zone command.
    int number = 0; ///< A numeric argument, such as a port or an HTTP status.
};

} // namespace halab::lab
