#pragma once

// A node of a lab that is the real program.

#include "exercise/exercise.h"
#include "host/node.h"
#include "host/world.h"

#include <memory>
#include <string>

namespace halab::lab {

/// `world` has programs (host/program.h). What the program logs becomes events, as far as it tells of them. Its data
/// are on the disk of the host `disk`; empty = on its own.
std::unique_ptr<Node> makeProgramNode(const NodeSpec& spec, Host& host, World& world, std::string disk);

} // namespace halab::lab
