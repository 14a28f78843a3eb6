#pragma once

// The picture for a runbook or a slide: all of it, with a title and a legend. It needs no fonts: the widths of texts
// are estimated, with room for wide ones.

#include "cluster/picture/figures.h"
#include "exercise/snapshot.h"

namespace halab::lab::picture {

struct Sheet {
    std::string title; ///< may be empty
    Size size;
    Figures figures;
};

Sheet sheetOf(const Snapshot& snapshot, const std::string& title);

} // namespace halab::lab::picture
