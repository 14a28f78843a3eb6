#pragma once

// The cache that the drills of all labs in a process share. DrillActionRunner uses it.

#include "drill/run_cache.h"

#include <memory>

namespace halab::lab {

/// Returns the cache, which is in memory unless it has been replaced.
std::shared_ptr<drill::RunCache> labDrillCache();
/// Replaces the cache for the drills that start from now on. With nullptr, they simulate every run.
void setLabDrillCache(std::shared_ptr<drill::RunCache> cache);

} // namespace halab::lab
