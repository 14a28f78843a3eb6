#pragma once

#include "exposition/registry.h"
#include "prometheus/storage/append_metrics.h"
#include "prometheus/traits.h"

#include <string>

namespace halab::prometheus {

/// Counters about scraping. References into the server's registry.
struct ScrapeMetrics {
    explicit ScrapeMetrics(exposition::Registry& registry, const Traits& traits);

    exposition::Registry& registry;
    AppendMetrics appends;
    exposition::Scalar& sampleLimit;
    exposition::Scalar& bodySizeLimit;
    exposition::Scalar& labelLimits;
    exposition::Scalar& targetLimit;
    exposition::Scalar& duplicateTimestamp;
    exposition::Scalar& outOfOrder;
    exposition::Scalar& outOfBounds;
    exposition::Scalar& exemplarOutOfOrder;
    exposition::Scalar& cacheFlushForced;
    exposition::Scalar& pools;
    exposition::Scalar& poolReloads;

    exposition::Summary& intervalLength(const std::string& interval);
    exposition::Scalar& poolTargets(const std::string& job);
    /// The job's own target_limit, and what else later releases say of a pool.
    void poolLimit(const std::string& job, std::size_t targets, const Traits& traits) const;
    exposition::Scalar& poolSyncs(const std::string& job);
    exposition::Summary& poolSyncLength(const std::string& job);
    exposition::Scalar& syncFailures(const std::string& job);
    /// The job is gone, and its series with it.
    void forgetPool(const std::string& job) const;
};

} // namespace halab::prometheus
