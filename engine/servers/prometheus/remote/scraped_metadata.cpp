#include "prometheus/remote/scraped_metadata.h"

#include <set>

namespace halab::prometheus {

std::vector<OutgoingMetadata> collectScrapedMetadata(const ScrapeManager& scrapes)
{
    std::set<OutgoingMetadata> entries;
    for (const auto& [job, pool] : scrapes.pools())
        for (const auto* loop : pool->activeLoops())
            for (const auto& [family, metadata] : loop->cache()->metadata())
                entries.insert({family, metadata});
    return {entries.begin(), entries.end()};
}

} // namespace halab::prometheus
