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
    /// The title width of each machine or zone frame, in the order of DiagramPlan::frames.
    std::vector<double> titleWidths = {};
    /// Minimum gaps in the diagram. `columnGap` separates the columns, and `rowGap` separates the node cards within a
    /// column. Alertmanager cards use `alertmanagerGap` instead of `rowGap`.
    double columnGap = 0, rowGap = 0, alertmanagerGap = 0;
};

struct CardGeometry {
    /// The card's bounds, and the box to which its links attach.
    Box card, anchor;
    std::size_t column = 0;
};

struct FrameGeometry {
    Box box, title;
    std::size_t column = 0; ///< Index of the diagram column that contains the title of this machine or zone frame.
};

struct ColumnGeometry {
    double left = 0, right = 0; ///< The x coordinates of the column's edges. Equal if the column is empty.
    double gapAfter = 0;
};

/// The geometry of several diagram links that are drawn as one bundle. A bundle has a shared line (the trunk) and a
/// short connecting line (stub) to each node's card.
struct BundleGeometry {
    /// The short lines that connect each source or target card to the bundle's shared line, by card name. A gossip
    /// bundle uses only `sourceStubs`.
    std::map<std::string, Polyline> sourceStubs, targetStubs;
    std::vector<Polyline> trunk;
    /// The part of the bundled links' shared line (the trunk) that crosses other columns of the diagram. It runs from
    /// the sources to the targets, and may be empty.
    Polyline crossing;
};

struct DiagramLayout {
    Size size; ///< The size of the whole diagram. It is never smaller than the space available for the layout.
    Size minimumSize;
    double frameOverhang = 0; ///< How far the machine and zone frames extend sideways beyond a column of node cards.
    std::array<ColumnGeometry, columnCount> columns = {};
    std::map<std::string, CardGeometry> cards = {}; ///< The position and size of each node card, keyed by card name.
    /// The geometry of each machine or zone frame, in the order of DiagramPlan::frames.
    std::vector<FrameGeometry> frames = {};
    /// The geometry of each bundle (a set of links that are drawn together), in the order of DiagramPlan::bundles.
    std::vector<BundleGeometry> bundles = {};
};

DiagramLayout layOut(const DiagramPlan& plan, const DiagramMetrics& metrics, const Size& available);
/// Returns the smallest size that the diagram needs, without building the full layout.
Size minimumDiagramSize(const DiagramPlan& plan, const DiagramMetrics& metrics);

} // namespace halab::lab::picture
