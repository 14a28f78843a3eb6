#pragma once

// A parallel loop over all cores. Implemented in aside.cpp, which creates the worker threads.

#include <cstddef>
#include <functional>

namespace halab {

/// Calls work(0) to work(parts - 1) on all cores, and returns when all have finished. No part may access data that
/// another one modifies. The result is then independent of the number of cores, so simulated worlds may use this too.
void parallelFor(std::size_t parts, const std::function<void(std::size_t)>& work);

} // namespace halab
