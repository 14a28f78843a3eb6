#pragma once

// Simulates a Prometheus that replays a large write-ahead log for NodeSpec::replay. A lab's own log loads instantly, so
// this node runs first. As upstream, it serves /-/healthy and /metrics, and responds with 503 otherwise.

#include "exercise/exercise.h"
#include "host/host.h"
#include "host/node.h"

#include <memory>

namespace halab::lab {

std::unique_ptr<Node> makeWalReplayNode(Host& host, const NodeSpec& spec);

} // namespace halab::lab
