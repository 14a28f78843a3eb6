#include "lab/runner/lab_drill_cache.h"

#include <mutex>
#include <utility>

namespace halab::lab {

namespace {

constexpr std::size_t labDrillCacheBytesMax = 8UL * 1024 * 1024;

struct LabDrillCacheSlot {
    std::mutex mutex;
    std::shared_ptr<drill::RunCache> cache = std::make_shared<drill::MemoryRunCache>(labDrillCacheBytesMax);
};

LabDrillCacheSlot& labDrillCacheSlot()
{
    static LabDrillCacheSlot slot;
    return slot;
}

} // namespace

std::shared_ptr<drill::RunCache> labDrillCache()
{
    auto& slot = labDrillCacheSlot();
    const std::scoped_lock lock(slot.mutex);
    return slot.cache;
}

void setLabDrillCache(std::shared_ptr<drill::RunCache> cache)
{
    auto& slot = labDrillCacheSlot();
    const std::scoped_lock lock(slot.mutex);
    slot.cache = std::move(cache);
}

} // namespace halab::lab
