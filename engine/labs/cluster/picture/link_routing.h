#pragma once

// Routes the links of a topology diagram. They run horizontally through columns, avoid cards and titles, and bend in
// the gaps between columns.

#include "cluster/picture/layout.h"

namespace halab::lab::picture {

/// Returns the path of a link that is drawn separately. Empty if one of its ends has no card.
Polyline routeLink(const DiagramLayout& layout, const LinkView& link);
/// Returns the path of `link` within a bundle, which is a group of links that the diagram draws along a shared line.
Polyline pathAlongBundle(const BundleGeometry& geometry, const LinkView& link);

// For layOut().

/// Returns the width that links need between `column` and `next`, the next column with cards. For the last column,
/// `next` equals `column`.
double gapWidthForLinks(const DiagramPlan& plan, std::size_t column, std::size_t next);
/// Computes the lines for the diagram's links. Links between the same two sets of node cards form a bundle, which is
/// drawn with a shared trunk. The cards and frames of `layout` must already be positioned.
std::vector<BundleGeometry> routeBundles(const DiagramPlan& plan, const DiagramLayout& layout);

} // namespace halab::lab::picture
