#pragma once

// Sizes the node cards that display internal state. If the full state doesn't fit at a legible font size, the topology
// view falls back to plain cards with a one-line summary.

#include "common/node_state/topology_state.h"
#include "gui/views/topology/topology_style.h"

#include <QSizeF>

#include <optional>

namespace halab::app {

/// Fonts and pixel sizes of the state displayed below a card's header.
struct StateCardMetrics {
    explicit StateCardMetrics(const NodeCardStyle& style);

    /// Returns the height in pixels needed to draw `state` on a node's card. Excludes the picture of a phone that is
    /// drawn for a receiver.
    qreal heightOf(const NodeCardState& state) const;

    QFont plainFont, boldFont, countFont;
    qreal lineHeight = 0;
    qreal spacing = 0; ///< The gap between the sections of a node's card. Also the padding around boxed text.
    qreal iconWidth = 0; ///< Width of an icon before a text, including the gap.
    /// The heights of the parts of a node's card, excluding their headings. `stripHeight` is for the chart of recent
    /// scrapes, `recordHeight` for one notification log entry or silence, and `notificationHeight` for one
    /// notification.
    qreal stripHeight = 0, recordHeight = 0, notificationHeight = 0;
    qreal phoneBorderWidth = 0, phoneHeaderHeight = 0;
};

/// Returns the largest style with full node state that fits into `available`. Returns std::nullopt if no style fits, if
/// no node has state to show, or if the diagram bundles links.
std::optional<TopologyStyle> chooseStateCardStyle(
    const lab::picture::DiagramPlan& plan, const TopologyState& state, const QSizeF& available, CardUse use);

} // namespace halab::app
