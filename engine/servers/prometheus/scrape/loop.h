#pragma once

// One target, scraped again and again.

#include "prometheus/scrape/failure_log.h"
#include "prometheus/scrape/ingestion.h"
#include "prometheus/ticker.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace halab::prometheus {

/// What the loops of a job share.
struct PoolParts {
    std::shared_ptr<outbound::Client> client;
    std::shared_ptr<ScrapeFailureLog> failures; ///< null: there is none
};

class ScrapeLoop {
public:
    ScrapeLoop(Services& services, ScrapeMetrics& metrics, std::shared_ptr<const ScrapeConfig> config, TargetPtr target,
        std::shared_ptr<ScrapeCache> cache, std::uint64_t seed, const PoolParts& parts);

    /// Waits for the target's phase, then scrapes at every interval.
    void start();
    /// The target is gone: two ticks and a tenth of an interval later its series end with
    /// staleness markers, unless it came back. `done` may destroy the loop.
    void end(std::function<void()> done);
    /// While set, no request is made and every scrape fails with it.
    void setForcedError(std::string error) { m_forcedError = std::move(error); }

    const TargetPtr& target() const { return m_target; }
    const std::shared_ptr<ScrapeCache>& cache() const { return m_ingestion.cache(); }

private:
    void begin();
    void tick();
    void scrape();
    void finish(Result<http::Response> answer);
    /// The body, or why the request failed.
    Result<http::Response> judge(Result<http::Response> answer);
    Result<ScrapeBody> read(http::Response answer) const;
    void store(Result<ScrapeBody> body);
    Status ingest(tsdb::Appender& appender, const Result<ScrapeBody>& body, std::int64_t t, IngestCounts& counts);
    void tell(const Status& outcome, const IngestCounts& counts);
    Time scrapeTime();
    http::ClientRequest request() const;

    Services& m_services;
    ScrapeMetrics& m_metrics;
    std::shared_ptr<const ScrapeConfig> m_config;
    TargetPtr m_target;
    Ingestion m_ingestion;
    std::uint64_t m_seed;
    PoolParts m_parts;
    std::string m_forcedError;

    Timer m_firstScrape, m_lastBreath;
    Ticker m_ticker;
    Time m_aligned = zeroTime;
    Time m_at = zeroTime;          ///< timestamp of the scrape under way
    Time m_lastStart = zeroTime;
    Duration m_startedAt{};        ///< of the scrape under way, in elapsed time
    double m_bodyBytes = 0;        ///< of the scrape under way; -1: over the limit
    Call m_call;
    bool m_isTickHeld = false;     ///< a tick came while a scrape was under way
    std::function<void()> m_ended; ///< set while ending
    std::optional<std::int64_t> m_staleAt;
    int m_ticksSinceEnd = 0;
};

} // namespace halab::prometheus
