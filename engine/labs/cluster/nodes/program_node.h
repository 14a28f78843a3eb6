#pragma once

// A lab node that runs the real Prometheus or Alertmanager binary.

#include "exercise/exercise.h"
#include "host/node.h"
#include "host/world.h"

#include <memory>
#include <string>

namespace halab::lab {

/// Creates the node and converts its log into events. `world` must support real programs (see host/program.h).
/// `diskHost` names the host whose disk holds the data; empty means the node's own.
std::unique_ptr<Node> makeProgramNode(const NodeSpec& spec, Host& host, World& world, std::string diskHost);

} // namespace halab::lab
