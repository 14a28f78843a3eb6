#pragma once

#include "exercise/exercise.h"

namespace halab::lab {

/// Returns the speed at which a lab on real sockets can skip its idle time. Its checks poll the nodes at intervals of
/// wall-clock time, so at a higher speed they could see too late what has happened within their window.
double findSkippingSpeed(const Exercise& exercise);

} // namespace halab::lab
