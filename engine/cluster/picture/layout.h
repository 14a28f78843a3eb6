#pragma once

// Computes the positions in a topology diagram. Cards and frame titles lie within columns, and links bend only in the
// gaps between them, so nothing overlaps. The diagram grows if the content does not fit.

#include "cluster/picture/columns.h"
#include "cluster/picture/geometry.h"
#include "cluster/picture/plan.h"

#include <array>

namespace halab::lab::picture {

/// The sizes that the layout needs. The caller supplies them, because it knows the fonts.
struct Measures {
    struct Card {
        Size size; ///< the minimum size; the card is widened to its column
        /// The side length of a shape at the top of the card to which links attach. If 0, they attach to the card's
        /// edge.
        double rim = 0;
    };

    double em = 13; ///< the base font size in pixels
    std::map<std::string, Card> cards = {};
    std::vector<double> titles = {}; ///< one for each frame of the plan
    double gap = 0, rowGap = 0, gossipGap = 0; ///< minimum distances between columns, cards and Alertmanager cards
};

struct Place {
    /// The card's bounds, and the box to which its links attach.
    Box card, rim;
    std::size_t column = 0;
};

struct FramePlace {
    Box box, title;
    std::size_t column = 0; ///< the column that contains the title
};

struct Column {
    double left = 0, right = 0; ///< equal if the column is empty
    double gapAfter = 0;
};

/// The lines of a link bundle: a shared trunk with a stub to each card.
struct Bus {
    /// by card name, from the card to the trunk; gossip has only source stubs
    std::map<std::string, Way> sources, ends;
    std::vector<Way> trunk;
    Way middle; ///< the part of the trunk that crosses other columns, from sources to targets; may be empty
};

struct Layout {
    Size size; ///< at least the available size
    Size least;
    double inset = 0; ///< how far frames extend beyond a column
    std::array<Column, columnCount> columns = {};
    std::map<std::string, Place> places = {}; ///< by card name
    std::vector<FramePlace> frames = {}; ///< parallel to DiagramPlan::frames
    std::vector<Bus> buses = {}; ///< parallel to DiagramPlan::bundles
};

Layout layOut(const Plan& plan, const Measures& measures, const Size& room);
/// Computes only DiagramLayout::minimumSize.
Size leastSize(const Plan& plan, const Measures& measures);

} // namespace halab::lab::picture
