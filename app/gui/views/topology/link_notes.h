#pragma once

// Places and paints the notes on the links of a TopologyView: what gossip has just carried, and which scrape fails.
// A link between two peers without such news gets a plain name instead, such as "gossip".

#include "cluster/picture/figures.h"
#include "common/node_state/topology_state.h"

#include <QPainter>

#include <vector>

namespace halab::app {

class TopologyView;

/// A LinkNote with the text that fits, in scene coordinates.
struct PlacedLinkNote {
    LinkNote note;
    QString text;
    QRectF box;
};

/// Returns the notes that have room. They cover no card, none of the `occupied` areas and no other note, and of the
/// lines in `figures` they touch only their own.
std::vector<PlacedLinkNote> placeLinkNotes(
    const TopologyView& topology, std::vector<QRectF> occupied, const lab::picture::Figures& figures);
void paintLinkNote(QPainter& painter, const TopologyView& topology, const PlacedLinkNote& placed);

} // namespace halab::app
