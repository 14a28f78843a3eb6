#pragma once

// A Prometheus while it replays a large write-ahead log: NodeSpec::replay. The logs of a lab are read in no time, so
// this stands in for the program until then. As in the original, /-/healthy and /metrics answer, and the rest says 503.

#include "exercise/exercise.h"
#include "host/host.h"
#include "host/node.h"

#include <memory>

namespace halab::lab {

std::unique_ptr<Node> makeReplay(Host& host, const NodeSpec& spec);

} // namespace halab::lab
