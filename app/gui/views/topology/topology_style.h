#pragma once

// Chooses the overall style of the topology view: the largest font and the most node state that fit into the available
// space.

#include "common/node_state/topology_state.h"
#include "gui/views/topology/node_card_style.h"

namespace halab::app {

struct TopologyStyle {
    NodeCardStyle cards; ///< With `showsState`, `cards.cardSize` is the size of a card's header only.
    lab::picture::DiagramMetrics measures;
    /// `showsState` is true if each card shows its node's full state. `showsBands` is true if each card shows only a
    /// one-line summary (a band). Both may be false.
    bool showsState = false, showsBands = false;
};

/// Returns the most detailed card style with which the diagram fits into `available`.
TopologyStyle chooseTopologyStyle(
    const lab::picture::DiagramPlan& plan, const TopologyState& state, const QSizeF& available, CardUse use);

} // namespace halab::app
