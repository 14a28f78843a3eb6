#pragma once

// Gives the nodes of a design what an export adds to them, so that a verdict is about the servers that the user gets.

#include "deploy/deployment.h"
#include "exercise/exercise.h"

#include <vector>

namespace halab::convert {

/// Stands for the user's heartbeat service, which is outside of their machines and apart from their receivers.
inline constexpr char assumedHeartbeatUrl[] = "http://heartbeat.example/";

/// Returns `nodes` with the intervals, releases, scrape jobs, rules and heartbeat of their export. `design` is the
/// deployment that they describe.
///
/// The links, external labels, flags and receivers stay as they are drawn. An export corrects some mistakes in them,
/// but the user must still see those. Returns `nodes` unchanged if they cannot be exported.
std::vector<lab::NodeSpec> withExportAdditions(std::vector<lab::NodeSpec> nodes, const deploy::Deployment& design);

} // namespace halab::convert
