#pragma once

// Collects the metric metadata that remote write sends.

#include "prometheus/remote/outgoing.h"
#include "prometheus/scrape/pool.h"

#include <vector>

namespace halab::prometheus {

/// Returns the metric metadata of all active scrape targets, sorted and without duplicates.
std::vector<OutgoingMetadata> collectScrapedMetadata(const ScrapeManager& scrapes);

} // namespace halab::prometheus
