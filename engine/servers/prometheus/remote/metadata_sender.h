#pragma once

// Periodically sends the metadata of scraped metrics to a remote store. Used only with remote write protocol 1.0.
// Source: Prometheus 2.42 storage/remote/metadata_watcher.go.

#include "prometheus/remote/write_delivery.h"
#include "prometheus/remote/write_metrics.h"
#include "prometheus/ticker.h"

#include <functional>
#include <memory>
#include <vector>

namespace halab::prometheus {

class ScrapeManager;

/// Returns the metric metadata of all active scrape targets, sorted and without duplicates.
std::vector<OutgoingMetadata> collectScrapedMetadata(const ScrapeManager& scrapes);

class MetadataSender {
public:
    /// Returns the current metadata, sorted and without duplicates.
    using MetadataProvider = std::function<std::vector<OutgoingMetadata>()>;

    /// Creates a sender for the metric metadata from `provider`. Nothing is sent until start(). All arguments must
    /// outlive the sender.
    MetadataSender(const WriteRoute& route, WriteMetrics& metrics, const MetadataProvider& provider);

    void start();
    void stop();

private:
    /// Starts sending all current metadata, unless the previous round is still in progress.
    void beginRound();
    void sendNextBatch();
    void onAttemptFinished(const WriteDelivery::AttemptResult& result, std::size_t count);

    const WriteRoute& m_route;
    WriteMetrics& m_metrics;
    const MetadataProvider& m_provider;
    /// The metric metadata that has been collected for sending but not sent yet.
    std::vector<OutgoingMetadata> m_unsent;
    std::unique_ptr<WriteDelivery> m_delivery;
    Ticker m_ticker;
    Timer m_nextBatchTimer;
};

} // namespace halab::prometheus
