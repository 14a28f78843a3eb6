#pragma once

// A student may configure an address that exists only in the running lab: the IP address of a node, or the published
// port that its card shows. The simulated copy of a trial and the links of the picture know nodes only by name.

#include "exercise/exercise.h"

namespace halab {
class World;
} // namespace halab

namespace halab::lab {

/// Returns `exercise` with each such address in its files and peer flags replaced by the name and the port of the node
/// that it reaches in `world`. An address that reaches no node there stays as it is.
Exercise withNamesForLiveAddresses(Exercise exercise, World& world);

} // namespace halab::lab
