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
    /// The automatic solution of a step.
    Solve,
    /// The lab itself.
    Lab,
    Setup, ///< The lab's hidden setup, which the student has to diagnose.
    Kubernetes, ///< The simulated Kubernetes, acting on its own.
};

/// Maps each flag name to all its values. An empty list removes the flag.
using FlagValues = std::map<std::string, std::vector<std::string>>;

/// A request to inject or repair a fault, with its arguments.
struct LabCommand {
    std::string fault; ///< The command's keyword, e.g. "kill".
    std::string node; ///< The target node, or the source of a link.
    std::string otherNode; ///< The destination of a link.
    LinkFaults link{}; ///< The argument of the "link" command.
    Duration duration{}; ///< The argument of commands such as "skew" and "restart.slow".
    std::string file{}; ///< For "config.set": the node's file to change.
    std::string path{}; ///< For "config.set": a YAML path such as "route.group_wait", or empty for the entire file.
    std::string text{}; ///< For "config.set": the new value or file content.
    FlagValues flags{}; ///< For "args.set": the flags to change.
    std::string machineOrZone{}; ///< The target of a machine or zone command.
    int number = 0; ///< A numeric argument, such as a port or an HTTP status.
};

} // namespace halab::lab
