#pragma once

// What opening a lab brings about on this machine, for people to read before they open one from elsewhere.

#include "exercise/exercise.h"
#include "host/world.h"

#include <string>
#include <vector>

namespace halab::lab {

struct Opening {
    std::vector<std::string> nodes; ///< "alertmanager-1 (Alertmanager)"
    std::vector<std::string> ports; ///< "127.0.0.1:9093 (alertmanager-1)"
    std::vector<std::string> files; ///< that the nodes are given, as lab.yaml names them
    std::vector<std::string> outside; ///< addresses in their configurations and flags that are none of the lab's
    Reach wanted = Reach::Lab; ///< the least that reaches these
};

Opening openingOf(const Exercise& exercise);

} // namespace halab::lab
