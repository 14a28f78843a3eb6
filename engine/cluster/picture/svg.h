#pragma once

// A picture as SVG. Names stay text, and the same picture gives the same bytes.

#include "cluster/picture/sheet.h"

namespace halab::lab {

/// Of the nodes as the lab's files describe them, in light colours and without a title.
std::string pictureSvg(const Exercise& exercise);

namespace picture {

std::string svgOf(const Sheet& sheet, bool isDark);

} // namespace picture

} // namespace halab::lab
