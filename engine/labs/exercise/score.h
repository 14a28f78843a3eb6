#pragma once

// Converts between the points of a run and the scale of 100 that pass marks and stored results use. The two differ if
// a check cannot be judged, because its points are then left out of the maximum.

#include "exercise/guide_view.h"

namespace halab::lab {

/// Returns the score to store or report. That of a finished run is scaled to a maximum of 100.
inline int normalizedScore(const GuideView& guide)
{
    return guide.finished && guide.scoreMax > 0 ? guide.score * 100 / guide.scoreMax : guide.score;
}

/// Returns the lowest score that passes, out of `guide.scoreMax`.
inline int pointsToPass(const GuideView& guide) { return (guide.passPoints * guide.scoreMax + 99) / 100; }

} // namespace halab::lab
