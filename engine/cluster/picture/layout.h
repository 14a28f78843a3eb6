#pragma once

// Computes the positions in a topology diagram. Cards and frame titles lie within columns, and links bend only in the
// gaps between them, so nothing overlaps. The diagram grows if the content does not fit.

#include "cluster/picture/columns.h"
#include "cluster/picture/geometry.h"
#include "cluster/picture/plan.h"

#include <array>

namespace halab::lab::picture {

/// The sizes that the layout needs. The caller supplies them, because it knows the fonts.
struct DiagramMetrics {
    struct Card {
        Size size; ///< the minimum size; the card is widened to its column
        /// The side length of the anchor, a square at the top centre of the card. Links attach to the anchor. If 0,
        /// links attach to the card's edge.
        double anchorSize = 0;
    };

    double em = 13; ///< the base font size in pixels
    std::map<std::string, Card> cards = {};
    std::vector<double> titleWidths = {}; ///< one for each frame of the plan
    /// minimum distances between columns, cards and Alertmanager cards
    double columnGap = 0, rowGap = 0, alertmanagerGap = 0;
};

struct CardGeometry {
    /// The card's bounds, and the box to which its links attach.
    Box card, anchor;
    std::size_t column = 0;
};

struct FrameGeometry {
    Box box, title;
    std::size_t column = 0; ///< the column that contains the title
};

struct ColumnGeometry {
    double left = 0, right = 0; ///< equal if the column is empty
    double gapAfter = 0;
};

/// The lines of a link bundle: a shared trunk with a stub to each card.
struct BundleGeometry {
    /// The line from each card to the trunk, by card name. A gossip bundle has only source stubs.
    std::map<std::string, Polyline> sourceStubs, targetStubs;
    std::vector<Polyline> trunk;
    Polyline crossing; ///< the part of the trunk that crosses other columns, from sources to targets; may be empty
};

struct DiagramLayout {
    Size size; ///< at least the available size
    Size minimumSize;
    double frameOverhang = 0; ///< how far frames extend beyond a column
    std::array<ColumnGeometry, columnCount> columns = {};
    std::map<std::string, CardGeometry> cards = {}; ///< by card name
    std::vector<FrameGeometry> frames = {}; ///< parallel to DiagramPlan::frames
    std::vector<BundleGeometry> bundles = {}; ///< parallel to DiagramPlan::bundles
};

DiagramLayout layOut(const DiagramPlan& plan, const DiagramMetrics& metrics, const Size& available);
/// Computes only DiagramLayout::minimumSize.
Size minimumDiagramSize(const DiagramPlan& plan, const DiagramMetrics& metrics);

} // namespace halab::lab::picture
