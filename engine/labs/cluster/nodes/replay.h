#pragma once

// Simulates a Prometheus that is replaying a large write-ahead log. A lab's own log loads instantly, so this
// placeholder node runs first, for the duration NodeSpec::replay. Like upstream, it serves /-/healthy and /metrics, and
// responds with 503 otherwise.

#include "exercise/exercise.h"
#include "host/host.h"
#include "host/node.h"

#include <memory>

namespace halab::lab {

std::unique_ptr<Node> makeWalReplayNode(Host& host, const NodeSpec& spec);

} // namespace halab::lab
