#pragma once

// Builds a complete diagram with title and legend, for a runbook or a slide. It needs no fonts, because text widths are
// estimated generously.

#include "cluster/picture/figures.h"
#include "exercise/snapshot.h"

namespace halab::lab::picture {

struct DiagramSheet {
    std::string title; ///< The heading above the diagram. May be empty.
    Size size;
    Figures figures;
};

/// The cards of `newNodes` get a dashed green outline.
DiagramSheet buildDiagramSheet(
    const Snapshot& snapshot, const std::string& title, const std::set<std::string>& newNodes = {});

} // namespace halab::lab::picture
