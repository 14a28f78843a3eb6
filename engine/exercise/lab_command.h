#pragma once

// Something that is done to a lab, and who does it. What there is to do is in cluster/nodes/faults.h.

#include "base/time.h"
#include "host/links.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

/// Who asks; it is written into the trace, and some checks ask for it.
enum class Actor {
    Student,
    Solve,
    Lab,
    Setup, ///< the lab, for the student to find out
    Kubernetes, ///< the model of it, by its own decision
};

/// A program's flags, each with all its values; none = it is not given any more.
using FlagValues = std::map<std::string, std::vector<std::string>>;

/// One thing that is done, as somebody asks for it.
struct LabCommand {
    std::string fault; ///< its word
    std::string node; ///< to which node; of a link: from which
    std::string other; ///< of a link: to which
    LinkFaults link{}; ///< of "link"
    Duration by{}; ///< of a fault whose value is a span of time: "skew", "restart.slow"
    std::string file{}; ///< of "config.set": a file that the node is given
    std::string path{}; ///< one value in it ("route.group_wait"); empty = all of it
    std::string text{}; ///< what is there from now on
    FlagValues flags{}; ///< of "args.set"
    std::string place{}; ///< to which machine or zone
    int number = 0; ///< of a fault whose value is one: a port, an HTTP status
};

} // namespace halab::lab
