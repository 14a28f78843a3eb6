#include "prometheus/remote/metadata_sender.h"

#include "prometheus/scrape/pool.h"

#include <algorithm>
#include <set>
#include <span>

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

MetadataSender::MetadataSender(const WriteRoute& route, WriteMetrics& metrics, const MetadataProvider& provider)
    : m_route(route)
    , m_metrics(metrics)
    , m_provider(provider)
    , m_ticker(route.services.host)
{
}

void MetadataSender::start()
{
    m_ticker.start(m_route.config.metadata.sendInterval, [this] { beginRound(); });
}

void MetadataSender::stop()
{
    m_ticker.stop();
    m_nextBatchTimer.stop();
    m_delivery.reset();
}

void MetadataSender::beginRound()
{
    if (m_delivery) // the previous round has not finished
        return;
    m_unsent = m_provider();
    sendNextBatch();
}

void MetadataSender::sendNextBatch()
{
    m_delivery.reset();
    if (m_unsent.empty())
        return;
    const auto batchSizeMax = static_cast<std::size_t>(std::max(1LL, m_route.config.metadata.maxSamplesPerSend));
    const auto count = std::min(batchSizeMax, m_unsent.size());
    m_delivery = std::make_unique<WriteDelivery>(m_route,
        WriteDelivery::Hooks{.makeMessage =
                                 [this, count](int) {
                                     m_metrics.metadataTotal.add(static_cast<double>(count));
                                     return encodeMetadataMessage(std::span(m_unsent).first(count));
                                 },
            .onAttemptFinished = [this, count](const auto& result) { onAttemptFinished(result, count); },
            .onNothingToSend = [] {}});
    m_delivery->start();
}

void MetadataSender::onAttemptFinished(const WriteDelivery::AttemptResult& result, std::size_t count)
{
    const auto number = static_cast<double>(count);
    if (!result.isFinal)
        return m_metrics.metadataRetried.add(number);
    m_metrics.metadataBytes.add(static_cast<double>(m_delivery->sentBytes()));
    if (!result.error.empty()) {
        m_metrics.metadataFailed.add(number);
        m_route.log("error", "non-recoverable error while sending metadata",
            {{"count", static_cast<std::int64_t>(count)}, {"err", result.error}});
    }
    m_unsent.erase(m_unsent.begin(), m_unsent.begin() + static_cast<std::ptrdiff_t>(count));
    // Deferred, because sendNextBatch() destroys the delivery that is calling us.
    m_nextBatchTimer = afterWithoutCause(m_route.services.host, Duration::zero(), [this] { sendNextBatch(); });
}

} // namespace halab::prometheus
