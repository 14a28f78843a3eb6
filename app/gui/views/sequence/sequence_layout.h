#pragma once

// Where the things of the lanes stand in a picture: pure geometry, by which it is painted, clicked and read.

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

/// A node's row; several that are quiet share one.
struct Lane {
    std::vector<std::string> nodes;
    qreal y = 0; ///< of its middle

    bool isQuiet() const { return nodes.size() != 1; }
};

struct PlacedItem {
    const SequenceItem* item = nullptr;
    QLineF line = {}; ///< of a message: from lane to lane
    QRectF box = {}; ///< what is clicked and hovered
    QString text = {}; ///< as much as there is room for
    qreal textX = 0; ///< of a text beside its picture
    int lane = 0;
    int peer = -1; ///< where a message or a link goes
    int count = 1; ///< so many of a kind in one
    QLineF distance = {}; ///< of a notification: from the one before it
    QString distanceText = {}; ///< "3.0 s apart", where there is room for it
    QRectF distanceBox = {};
};

struct SequenceSizes {
    qreal lane = 38, bar = 20, glyph = 13, decision = 21;
    QFont font;
    bool isNarrow = false; ///< decisions are a tick or a cross

    static SequenceSizes ofTheme(bool isNarrow);
    /// Lanes stand closer where there is no room for all of them.
    void squeeze(std::vector<Lane>& lanes, qreal room);
};

/// From left to right as in the picture, then from top to bottom. Nodes without a thing in view are folded into the
/// last one, where there are at least two of them.
std::vector<Lane> layoutLanes(const std::vector<lab::NodeView>& nodes, const std::deque<SequenceItem>& items,
    const TimeScale& scale, const SequenceSizes& sizes);

/// A message is drawn slanting, and what it brings begins where it ends. `now` ends what still goes on.
std::vector<PlacedItem> layoutSequence(const std::deque<SequenceItem>& items, const std::vector<Lane>& lanes,
    const TimeScale& scale, const SequenceSizes& sizes, Time now);

/// More than five messages of a kind within this width become one with a number.
inline constexpr qreal crowdWidth = 8;
inline constexpr int crowdMin = 5;
/// A message that takes no time would not be seen: it slants by this a lane at least.
inline constexpr qreal slantMin = 11;

} // namespace halab::app
