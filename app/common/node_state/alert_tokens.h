#pragma once

// Words and orders the status of alerts for the cards of the window, the projector and the terminal.

#include "common/node_state/topology_state.h"
#include "model/held_alert.h"

#include <map>
#include <string>
#include <vector>

namespace halab::app {

/// Returns the tokens of each node in `alertsByNode` at `moment`, most recent first. A resolved alert is listed only if
/// it ended after `stepStart`.
std::map<std::string, std::vector<CardToken>> makeAlertTokens(
    const std::map<std::string, model::HeldAlerts>& alertsByNode, Time moment, Time stepStart,
    const lab::TopologyDisplayOptions& parts = {});

} // namespace halab::app
