#include "prometheus/scrape/metrics.h"

namespace halab::prometheus {

ScrapeMetrics::ScrapeMetrics(exposition::Registry& r, const Traits& traits)
    : registry(r)
    , appends(r)
    , sampleLimit(r.counter("prometheus_target_scrapes_exceeded_sample_limit_total",
          "Total number of scrapes that hit the sample limit and were rejected."))
    , bodySizeLimit(r.counter("prometheus_target_scrapes_exceeded_body_size_limit_total",
          "Total number of scrapes that hit the body size limit"))
    , labelLimits(r.counter("prometheus_target_scrape_pool_exceeded_label_limits_total",
          "Total number of times scrape pools hit the label limits, during sync or config reload."))
    , targetLimit(r.counter("prometheus_target_scrape_pool_exceeded_target_limit_total",
          "Total number of times scrape pools hit the target limit, during sync or config reload."))
    , duplicateTimestamp(r.counter("prometheus_target_scrapes_sample_duplicate_timestamp_total",
          "Total number of samples rejected due to duplicate timestamps but different values."))
    , outOfOrder(r.counter("prometheus_target_scrapes_sample_out_of_order_total",
          "Total number of samples rejected due to not being out of the expected order."))
    , outOfBounds(r.counter("prometheus_target_scrapes_sample_out_of_bounds_total",
          "Total number of samples rejected due to timestamp falling outside of the time bounds."))
    , exemplarOutOfOrder(r.counter("prometheus_target_scrapes_exemplar_out_of_order_total",
          "Total number of exemplar rejected due to not being out of the expected order."))
    , cacheFlushForced(r.counter("prometheus_target_scrapes_cache_flush_forced_total",
          "How many times a scrape cache was flushed due to getting big while scrapes are failing."))
    , pools(r.counter("prometheus_target_scrape_pools_total", "Total number of scrape pool creation attempts."))
    , poolReloads(r.counter("prometheus_target_scrape_pool_reloads_total", "Total number of scrape pool reloads."))
{
    // What fails there is a client's configuration, which is checked before here.
    r.counter("prometheus_target_scrape_pools_failed_total", "Total number of scrape pool creations that failed.");
    r.counter("prometheus_target_scrape_pool_reloads_failed_total", "Total number of failed scrape pool reloads.");
    if (traits.isAtLeast(v2_53))
        r.counter("prometheus_target_scrapes_exceeded_native_histogram_bucket_limit_total",
            "Total number of scrapes that hit the native histogram bucket limit and were rejected.");
}

exposition::Summary& ScrapeMetrics::intervalLength(const std::string& interval)
{
    return registry.summary("prometheus_target_interval_length_seconds", "Actual intervals between scrapes.",
        {0.01, 0.05, 0.5, 0.90, 0.99}, {"interval"}, {interval});
}

exposition::Scalar& ScrapeMetrics::poolTargets(const std::string& job)
{
    return registry.gauge("prometheus_target_scrape_pool_targets",
        "Current number of targets in this scrape pool.", {"scrape_job"}, {job});
}

void ScrapeMetrics::poolLimit(const std::string& job, std::size_t targets, const Traits& traits) const
{
    if (traits.isAtLeast(v2_53))
        registry
            .gauge("prometheus_target_scrape_pool_target_limit",
                "Maximum number of targets allowed in this scrape pool.", {"scrape_job"}, {job})
            .set(static_cast<double>(targets));
    if (traits.isAtLeast(v3_5)) // labels have no such table here
        registry.gauge("prometheus_target_scrape_pool_symboltable_items",
            "Current number of symbols in table for this scrape pool.", {"scrape_job"}, {job});
}

exposition::Scalar& ScrapeMetrics::poolSyncs(const std::string& job)
{
    return registry.counter("prometheus_target_scrape_pool_sync_total",
        "Total number of syncs that were executed on a scrape pool.", {"scrape_job"}, {job});
}

exposition::Summary& ScrapeMetrics::poolSyncLength(const std::string& job)
{
    return registry.summary("prometheus_target_sync_length_seconds", "Actual interval to sync the scrape pool.",
        {0.01, 0.05, 0.5, 0.90, 0.99}, {"scrape_job"}, {job});
}

exposition::Scalar& ScrapeMetrics::syncFailures(const std::string& job)
{
    return registry.counter(
        "prometheus_target_sync_failed_total", "Total number of target sync failures.", {"scrape_job"}, {job});
}

void ScrapeMetrics::forgetPool(const std::string& job) const
{
    for (const char* family :
        {"prometheus_target_scrape_pool_targets", "prometheus_target_scrape_pool_target_limit",
            "prometheus_target_scrape_pool_symboltable_items", "prometheus_target_scrape_pool_sync_total",
            "prometheus_target_sync_length_seconds", "prometheus_target_sync_failed_total"})
        registry.remove(family, {job});
}

} // namespace halab::prometheus
