#pragma once

// One target's bodies into the head: labels of what was seen before, label conflicts, limits, exemplars, metadata,
// staleness markers and the report series. Source: Prometheus 2.42 scrape/scrape.go.

#include "base/result.h"
#include "exposition/parser.h"
#include "prometheus/config/config.h"
#include "prometheus/scrape/cache.h"
#include "prometheus/scrape/metrics.h"
#include "prometheus/scrape/target.h"
#include "prometheus/services.h"
#include "tsdb/head.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace halab::prometheus {

struct IngestCounts {
    std::size_t total = 0, added = 0, seriesAdded = 0;
};

struct ScrapeReport {
    std::int64_t t = 0;
    bool up = false;
    double duration = 0;
    IngestCounts counts;
    double bodyBytes = 0; ///< -1: over the limit
};

/// A page as it came.
struct ScrapeBody {
    std::string text;
    exposition::Format format = exposition::Format::Text;
};

class Ingestion {
public:
    Ingestion(Services& services, ScrapeMetrics& metrics, std::shared_ptr<const ScrapeConfig> config, TargetPtr target,
        std::shared_ptr<ScrapeCache> cache);

    /// Appends a body. On error nothing of it is to be kept: roll back and append no body.
    Status append(
        tsdb::Appender& appender, std::string_view body, exposition::Format format, std::int64_t t, IngestCounts& counts);
    /// Staleness markers for what the last body had: a failed scrape.
    Status appendNothing(tsdb::Appender& appender, std::int64_t t);
    void report(tsdb::Appender& appender, const ScrapeReport& report);
    /// Staleness markers for the report series.
    void reportStale(tsdb::Appender& appender, std::int64_t t);

    const std::shared_ptr<ScrapeCache>& cache() const { return m_cache; }

private:
    struct Rejected {
        std::size_t outOfOrder = 0, duplicate = 0, outOfBounds = 0, overSampleLimit = 0, exemplarOutOfOrder = 0;
    };
    /// A series whose text was not seen before.
    struct NewSeries {
        model::Labels labels; ///< empty: dropped
        std::uint64_t hash = 0;
        std::string repeated = {}; ///< a name given twice, which no storage takes
    };

    Status walk(tsdb::Appender& appender, exposition::Parser& parser, IngestCounts& counts);
    Status appendLine(tsdb::Appender& appender, exposition::Parser& parser, IngestCounts& counts);
    Status appendNew(tsdb::Appender& appender, exposition::Parser& parser, IngestCounts& counts);
    Result<NewSeries> enter(exposition::Parser& parser) const;
    /// `repeated`: labels beside the first of a name, which count too.
    Status checkLimits(const model::Labels& labels, std::size_t repeated) const;
    /// True if the sample was taken; `ref` is then its series'.
    Result<bool> appendSample(
        tsdb::Appender& appender, tsdb::SeriesRef& ref, const model::Labels& labels, std::int64_t t, double value);
    void appendExemplar(tsdb::Appender& appender, tsdb::SeriesRef ref, const exposition::ExemplarText& text, std::int64_t t);
    bool hasOwnTime(const exposition::Parser& parser) const;
    std::int64_t timeOf(const exposition::Parser& parser) const;
    bool isTracked(const exposition::Parser& parser) const;
    void warnAbout(const Rejected& rejected);
    void appendReport(tsdb::Appender& appender, std::size_t i, std::int64_t t, double value);

    Services& m_services;
    ScrapeMetrics& m_metrics;
    std::shared_ptr<const ScrapeConfig> m_config;
    TargetPtr m_target;
    std::shared_ptr<ScrapeCache> m_cache;
    std::size_t m_reports; ///< how many of them are written
    std::array<model::Labels, 8> m_reportLabels;

    exposition::ParserVersion m_rules;
    bool m_readsAnyName;
    bool m_countsRepeated;

    // Of the body at hand.
    Rejected m_rejected;
    std::size_t m_sampled = 0; ///< for sample_limit
    std::int64_t m_time = 0;   ///< of the scrape
    std::int64_t m_latest = 0; ///< samples beyond are too far in the future
};

} // namespace halab::prometheus
