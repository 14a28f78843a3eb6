#pragma once

// Where the links run: level through the columns, past every card and title, and bent in the gaps between them.

#include "cluster/picture/layout.h"

namespace halab::lab::picture {

/// Of a link that is drawn by itself. Empty where one of its ends has no card.
Way ownWay(const Layout& layout, const LinkView& link);
/// Of one of the bundle's links.
Way wayAlong(const Bus& bus, const LinkView& link);

// For layOut().

/// The width that lines need between a column and the next one that has cards; that is itself for the last one.
double roomForLines(const Plan& plan, std::size_t column, std::size_t next);
/// When cards and frames have their places.
std::vector<Bus> busesOf(const Plan& plan, const Layout& layout);

} // namespace halab::lab::picture
