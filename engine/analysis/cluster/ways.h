#pragma once

// Where the ways between the servers of a deployment are closed, so that they are closed in its lab, too.

#include "check/view.h"
#include "exercise/exercise.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

enum class Port {
    Web,
    Gossip,
    Closed, ///< nobody listens there
    Other, ///< another program of its machine or pod may listen there
};

/// What answers where an address with this host leads to a server.
Port portAt(const lint::View& view, const Server& server, const lint::Reach& reach, const std::string& host);

/// What one Alertmanager cannot send to the gossip port of another one. `findings` are those of the deployment.
std::optional<lab::Blocked> blockedGossip(
    const lint::View& view, const std::vector<lint::Finding>& findings, const Server& from, const Server& to);

/// Whether a finding is about something that a lab replaces by its own: machines, disks, a start that fails.
bool isHealedInLab(const lint::Finding& finding);

} // namespace halab::deploy
