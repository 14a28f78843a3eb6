#pragma once

// Where everything stands. Cards and the titles of frames lie within columns, and lines bend only in the gaps between
// the columns: so nothing can cover anything else. What has no room makes the picture larger.

#include "cluster/picture/columns.h"
#include "cluster/picture/geometry.h"
#include "cluster/picture/plan.h"

#include <array>

namespace halab::lab::picture {

/// What the caller knows, because it has the fonts.
struct Measures {
    struct Card {
        Size size; ///< at least: it gets the width of its column
        double rim = 0; ///< the side of a shape at its top, at which links end; 0 = they end at its edge
    };

    double em = 13; ///< the height of ordinary letters
    std::map<std::string, Card> cards = {};
    std::vector<double> titles = {}; ///< their widths, for each frame of the plan
    double gap = 0, rowGap = 0, gossipGap = 0; ///< at least: between columns, cards, and Alertmanagers
};

struct Place {
    Box card, rim;
    std::size_t column = 0;
};

struct FramePlace {
    Box box, title;
    std::size_t column = 0; ///< of its title
};

struct Column {
    double left = 0, right = 0; ///< the same where it is empty
    double gapAfter = 0;
};

/// The line of a bundle.
struct Bus {
    std::map<std::string, Way> sources, ends; ///< from each card to the trunk; gossip has sources alone
    std::vector<Way> trunk;
    Way middle; ///< where it passes other columns: that part, from the sources to the ends
};

struct Layout {
    Size size; ///< at least the room
    Size least; ///< of a room in which it fits
    double inset = 0; ///< how far frames reach out of a column
    std::array<Column, columnCount> columns = {};
    std::map<std::string, Place> places = {}; ///< by the card
    std::vector<FramePlace> frames = {}; ///< as in the plan
    std::vector<Bus> buses = {}; ///< for its bundles
};

Layout layOut(const Plan& plan, const Measures& measures, const Size& room);
/// Layout::least alone.
Size leastSize(const Plan& plan, const Measures& measures);

} // namespace halab::lab::picture
