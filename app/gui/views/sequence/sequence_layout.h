#pragma once

// Computes the geometry of the sequence diagram, which is used for painting, hit testing and accessibility.

#include "exercise/cluster_view.h"
#include "gui/views/sequence/sequence_item.h"
#include "gui/views/sequence/time_scale.h"

#include <QFont>
#include <QLineF>
#include <QRectF>

#include <deque>
#include <string>
#include <vector>

namespace halab::app {

/// One row of the sequence diagram. A row normally belongs to one node. All nodes that have nothing to show share a
/// single collapsed row.
struct SequenceLane {
    std::vector<std::string> nodes;
    qreal y = 0; ///< The y coordinate of the centre of this row in the sequence diagram.

    bool isCollapsed() const { return nodes.size() != 1; }
};

/// A SequenceItem with its position and label in the diagram.
struct PlacedSequenceItem {
    const SequenceItem* item = nullptr;
    QLineF line = {}; ///< A message's arrow from lane to lane, or the extent of a downtime or link cut.
    QRectF box = {}; ///< Hit area for clicking and hovering.
    QString text = {}; ///< The label, shortened or empty if space is short.
    qreal textX = 0; ///< Left edge of a label drawn beside the icon.
    int lane = 0;
    int peerLane = -1; ///< Lane at the other end of a message or link; -1 if there is none.
    int count = 1; ///< Number of similar messages merged into this one.
    /// The line that marks the time span between the previous notification and this notification.
    QLineF intervalLine = {};
    QString intervalText = {}; ///< Label of intervalLine, such as "3.0 s apart"; empty if it doesn't fit.
    QRectF intervalBox = {};
};

/// Pixel sizes and font of the sequence diagram.
struct SequenceSizes {
    qreal laneHeight = 38, barHeight = 20, glyphSize = 13, decisionSize = 21;
    QFont font;
    /// True if the diagram uses its narrow layout. Decisions to notify or not are then drawn as a tick or a cross,
    /// without text.
    bool isNarrow = false;

    static SequenceSizes fromTheme(bool isNarrow);
    /// Reduces laneHeight, down to a minimum, so that `lanes` fit into `availableHeight`, and repositions them.
    void fitLanes(std::vector<SequenceLane>& lanes, qreal availableHeight);
};

/// Returns one lane per node, in the order of the topology view: left to right, then top to bottom. If two or more
/// nodes have no visible item, they share one lane at the bottom. No lanes are merged if all nodes lack visible items.
std::vector<SequenceLane> layoutLanes(const std::vector<lab::NodeView>& nodes, const std::deque<SequenceItem>& items,
    const TimeScale& scale, const SequenceSizes& sizes);

/// Positions the visible items of the sequence diagram. A message is drawn as a slanted arrow, and the items that it
/// causes start where the arrow ends. Items still in progress extend to `now`.
std::vector<PlacedSequenceItem> layoutSequence(const std::deque<SequenceItem>& items,
    const std::vector<SequenceLane>& lanes, const TimeScale& scale, const SequenceSizes& sizes, Time now);

/// The maximum width of a burst of messages, in pixels. More than burstThreshold similar messages within this width are
/// drawn as one arrow with a count.
inline constexpr qreal burstWidth = 8;
inline constexpr int burstThreshold = 5;
/// Minimum horizontal extent of an arrow, in pixels per lane crossed, so that an instantaneous message stays visible.
inline constexpr qreal slantPerLaneMin = 11;

} // namespace halab::app
