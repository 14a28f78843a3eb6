#include "prometheus/scrape/loop.h"

#include "base/ascii.h"
#include "base/durations.h"
#include "base/gotext.h"
#include "host/vocabulary.h"
#include "prometheus/phase.h"
#include "prometheus/error_explanation.h"
#include "prometheus/scrape/formats.h"

namespace halab::prometheus {

namespace {

constexpr Duration timestampTolerance = std::chrono::milliseconds{2};
constexpr std::size_t bodyBytesMax = 64 * 1024 * 1024; ///< ours, where the configuration sets no limit

} // namespace

ScrapeLoop::ScrapeLoop(Services& services, ScrapeMetrics& metrics, std::shared_ptr<const ScrapeConfig> config,
    TargetPtr target, std::shared_ptr<ScrapeCache> cache, std::uint64_t seed, const PoolParts& parts)
    : m_services(services), m_metrics(metrics), m_config(config), m_target(target)
    , m_ingestion(services, metrics, std::move(config), std::move(target), std::move(cache)), m_seed(seed)
    , m_parts(parts), m_ticker(services.host)
{
}

void ScrapeLoop::start()
{
    const Duration wait
        = firstScrapeDelay(m_services.host.clock().now(), m_target->interval, m_target->hash, m_seed);
    m_firstScrape = afterWithoutCause(m_services.host, wait, [this] { begin(); });
}

void ScrapeLoop::begin()
{
    m_aligned = m_services.host.clock().now();
    m_ticker.start(m_target->interval, [this] { tick(); });
    scrape();
}

void ScrapeLoop::tick()
{
    if (!m_ended) {
        if (m_call)
            m_isTickHeld = true;
        else
            scrape();
        return;
    }
    // 1. the next tick gives the time of the markers; 2. one more tick; 3. a tenth of the
    // interval, so that a target that came back has written first
    ++m_ticksSinceEnd;
    if (m_ticksSinceEnd == 1)
        m_staleAt = unixMilliseconds(m_services.host.clock().now());
    if (m_ticksSinceEnd < 2)
        return;
    m_ticker.stop();
    m_lastBreath = afterWithoutCause(m_services.host, m_target->interval / 10, [this] {
        tsdb::Appender appender = m_services.head.appender();
        if (!m_ingestion.appendNothing(appender, *m_staleAt))
            appender.rollback();
        m_ingestion.reportStale(appender, *m_staleAt);
        (void)appender.commit();
        const auto ended = std::move(m_ended);
        ended();
    });
}

void ScrapeLoop::end(std::function<void()> done)
{
    m_call.reset();
    m_isTickHeld = false;
    m_ended = std::move(done);
    if (m_firstScrape.isRunning()) {
        // It never scraped: there is nothing to mark.
        m_firstScrape = afterWithoutCause(m_services.host, Duration{}, [this] {
            const auto ended = std::move(m_ended);
            ended();
        });
    }
}

Time ScrapeLoop::scrapeTime()
{
    const Time now = m_services.host.clock().now();
    if (m_target->interval <= 100 * timestampTolerance)
        return now;
    if (now - m_aligned >= m_target->interval)
        m_aligned += (now - m_aligned) / m_target->interval * m_target->interval;
    return now - m_aligned <= timestampTolerance ? m_aligned : now;
}

http::ClientRequest ScrapeLoop::request() const
{
    const Traits& traits = m_services.options.traits();
    http::ClientRequest request;
    request.url = m_target->place.url;
    request.shownUrl = m_target->place.textInErrors;
    request.fault = m_target->place.error;
    // Packing and unpacking would be a fifth of a simulated run. It shows only where a limit or TLS counts the bytes.
    const bool prefersPlain =
        m_services.host.clock().isVirtual() && m_config->bodySizeLimit == 0 && request.url.scheme == "http";
    const char* const compressed = prefersPlain ? "identity, gzip" : "gzip";
    request.headers = {{"User-Agent", traits.userAgent()}, {"Accept", scrapeAcceptHeader(m_config->formats, traits)},
        {"Accept-Encoding", m_config->enableCompression ? compressed : "identity"},
        {"X-Prometheus-Scrape-Timeout-Seconds", goFormatF(seconds(m_target->timeout))}};
    request.timeout = m_target->timeout;
    request.acceptGzip = true;
    // A body that reaches the limit is already too long.
    request.responseBytesMax = m_config->bodySizeLimit > 0 ? m_config->bodySizeLimit - 1 : bodyBytesMax;
    return request;
}

void ScrapeLoop::scrape()
{
    m_at = scrapeTime();
    m_bodyBytes = 0;
    m_startedAt = m_services.host.clock().elapsed();
    const Time start = m_services.host.clock().now();
    if (!isZero(m_lastStart))
        m_metrics.intervalLength(formatDuration(m_target->interval)).observe(seconds(start - m_lastStart));
    m_lastStart = start;
    if (!m_forcedError.empty())
        store(fail(ErrorKind::Limit, m_forcedError));
    else
        m_call =
            m_parts.client->send(request(), [this](Result<http::Response> answer) { finish(std::move(answer)); });
}

void ScrapeLoop::finish(Result<http::Response> answer)
{
    m_call.reset();
    auto judged = judge(std::move(answer));
    if (!judged && m_parts.failures)
        m_parts.failures->write(m_target->place.text, judged.error().message);
    store(std::move(judged).and_then([this](http::Response page) { return read(std::move(page)); }));
    if (m_isTickHeld) {
        m_isTickHeld = false;
        scrape();
    }
}

Result<http::Response> ScrapeLoop::judge(Result<http::Response> answer)
{
    HALAB_TRY(answer);
    if (answer->status != 200)
        return fail(ErrorKind::Network, "server returned HTTP status " + answer->statusLine);
    if (answer->bodyError && answer->bodyError->kind == ErrorKind::Limit) {
        m_metrics.bodySizeLimit.add();
        m_bodyBytes = -1;
        return fail(ErrorKind::Limit, "body size limit exceeded");
    }
    if (answer->bodyError)
        return std::unexpected(*answer->bodyError);
    m_bodyBytes = static_cast<double>(answer->body.size());
    return answer;
}

Result<ScrapeBody> ScrapeLoop::read(http::Response answer) const
{
    const Traits& traits = m_services.options.traits();
    if (answer.body.empty() && traits.requiresContentType) // there is nothing to ask about
        return ScrapeBody{};
    const std::string type = answer.headers.value("Content-Type");
    const auto format = scrapeResponseFormat(type, m_config->formats, traits);
    if (!format && format.error().kind == ErrorKind::InvalidInput)
        m_services.host.trace().log("error", "scrape manager", "Failed to determine correct type of scrape target.",
            {{"scrape_pool", m_config->jobName}, {"target", m_target->place.text}, {"content_type", type},
                {"fallback_media_type", std::string()}, {"err", format.error().message}});
    HALAB_TRY(format);
    return ScrapeBody{std::move(answer.body), *format};
}

/// A failed scrape is an empty one: its series end with staleness markers.
Status ScrapeLoop::ingest(
    tsdb::Appender& appender, const Result<ScrapeBody>& body, std::int64_t t, IngestCounts& counts)
{
    Status outcome;
    if (!body)
        outcome = std::unexpected(body.error());
    else
        outcome = m_ingestion.append(appender, body->text, body->format, t, counts);
    if (!outcome) {
        appender.rollback();
        if (!m_ingestion.appendNothing(appender, t))
            appender.rollback();
    }
    return outcome;
}

void ScrapeLoop::store(Result<ScrapeBody> body)
{
    const std::int64_t t = unixMilliseconds(m_at);
    const Duration duration = m_services.host.clock().elapsed() - m_startedAt;
    tsdb::Appender appender = m_services.head.appender();
    IngestCounts counts;
    const Status outcome = ingest(appender, body, t, counts);
    if (!outcome && lowerAscii(m_services.options.logLevel) == "debug")
        m_services.host.trace().log("debug", "scrape manager", body ? "Append failed" : "Scrape failed",
            {{"scrape_pool", m_config->jobName}, {"target", m_target->place.text}, {"err", outcome.error().message}});
    m_ingestion.report(appender, {t, outcome.has_value(), seconds(duration), counts, m_bodyBytes});
    if (const Status committed = appender.commit(); !committed)
        m_services.host.trace().log("error", "scrape manager", "Scrape commit failed",
            {{"scrape_pool", m_config->jobName}, {"target", m_target->place.text}, {"err", committed.error().message}});

    m_target->lastScrape = m_at;
    m_target->lastDuration = duration;
    m_target->lastError = outcome ? "" : outcome.error().message;
    tell(outcome, counts);
}

void ScrapeLoop::tell(const Status& outcome, const IngestCounts& counts)
{
    Tracer& trace = m_services.host.trace();
    const Url& url = m_target->place.url;
    Fields fields{{"to", placeName(m_services.host.network(), url.host, url.portOrDefault())},
        {"job", std::string(m_target->publicLabels.get("job"))},
        {"instance", std::string(m_target->publicLabels.get("instance"))}};
    Fields scraped = fields;
    if (outcome) {
        scraped.emplace_back("samples", static_cast<std::int64_t>(counts.total));
        scraped.emplace_back("duration", seconds(m_target->lastDuration));
        scraped.emplace_back("bytes", static_cast<std::int64_t>(m_bodyBytes));
    } else {
        fields.emplace_back("error", outcome.error().message);
        if (const auto words = explainRequestError(outcome.error().message); !words.empty())
            fields.emplace_back("why", std::string(words));
        scraped = fields;
    }
    scraped.emplace_back("timestamp_ms",
        std::int64_t{std::chrono::floor<std::chrono::milliseconds>(m_target->lastScrape.time_since_epoch()).count()});
    const EventId event = trace.record(outcome ? kind::scrapeOk : kind::scrapeFailed, std::move(scraped));
    m_services.causes.scraped(event);

    const TargetHealth health = outcome ? TargetHealth::Up : TargetHealth::Down;
    if (health == m_target->health)
        return;
    m_target->health = health;
    const auto because = trace.because(event);
    const EventId change = trace.record(outcome ? kind::targetUp : kind::targetDown, std::move(fields));
    m_services.causes.changed(m_target->publicLabels, change);
}

} // namespace halab::prometheus
