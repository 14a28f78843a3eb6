#pragma once

// Derives the mocks of a design, so that its real addresses answer inside the lab and nothing leaves the machine.

#include "exercise/exercise.h"

#include <vector>

namespace halab::lab {

/// Returns `nodes` with a mock for the static targets of each job, and for each notification service, that no node
/// answers for. Missing secret files get mocks too; these are in `files`, but not in `originalFiles`.
///
/// An address stays dead if it is likely a mistake or meant to fail:
/// - It is in NodeSpec::unreachable, or its host ends in ".invalid" or is an alias of a server.
/// - It is in 172.18.0.0/24, where a simulation has its nodes.
/// - Its host has no dot, and its job or Alertmanager also uses nodes that the lab itself has.
std::vector<NodeSpec> withMocks(std::vector<NodeSpec> nodes, const Site& site);

/// Returns true if each server's main configuration is complete enough to tell which mocks it needs.
bool areConfigurationsReadable(const std::vector<NodeSpec>& nodes);

} // namespace halab::lab
