#pragma once

// Renders a topology diagram as SVG. Names remain text elements, and the output is deterministic.

#include "cluster/picture/sheet.h"

namespace halab::lab {

/// Renders the nodes as the lab's files describe them, in light colours and without a title.
std::string renderTopologySvg(const Exercise& exercise);

namespace picture {

std::string renderSvg(const DiagramSheet& sheet, bool isDark);

} // namespace picture

} // namespace halab::lab
