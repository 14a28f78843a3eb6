#include "prometheus/remote/write_queue.h"

#include "host/http/error_text.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <iterator>
#include <limits>

namespace halab::prometheus {

namespace {

/// The number of WAL records to read before yielding to the event loop.
constexpr int recordsPerReadMax = 50;
/// The number of surplus entries that triggers a cleanup of the series cache. The surplus is the cache size minus the
/// number of series in the TSDB head.
constexpr std::size_t deadSeriesMax = 10'000;

Url remoteWriteUrl(const RemoteWriteConfig& config)
{
    auto url = parseUrl(config.url);
    return url ? std::move(*url) : Url{};
}

/// Adds the external labels that the series does not already have.
model::Labels addMissingExternalLabels(const model::Labels& series, const model::Labels& external)
{
    if (external.empty())
        return series;
    model::LabelsBuilder out(series);
    for (const auto& [name, value] : external)
        if (!series.has(name))
            out.set(name, value);
    return out.labels();
}

} // namespace

WriteQueue::WriteQueue(Services& services, WriteSource& source, RemoteWriteConfig config, model::Labels externalLabels,
    std::string name, std::shared_ptr<WriteMetrics> metrics)
    : m_services(services)
    , m_source(source)
    , m_config(std::move(config))
    , m_externalLabels(std::move(externalLabels))
    , m_client(makeClient(services, m_config.client, m_config.sigv4))
    , m_route{.services = services,
          .config = m_config,
          .name = std::move(name),
          .url = remoteWriteUrl(m_config),
          .redactedUrl = http::urlWithoutPassword(remoteWriteUrl(m_config)),
          .storeName = placeName(
              services.host.network(), remoteWriteUrl(m_config).host, remoteWriteUrl(m_config).portOrDefault()),
          .protocol = m_config.protobufMessage == messageNameV2 ? WriteProtocol::V2 : WriteProtocol::V1,
          .client = *m_client}
    , m_sharedMetrics(std::move(metrics))
    , m_metrics(*m_sharedMetrics)
    , m_shardCallbacks{.onAttemptFinished = [this](const auto& result) { onAttemptFinished(result); },
          .onProgress = [this] { onShardProgress(); }}
    , m_tail(services.host.disk(), source.walDirectory, source.walEnd())
    , m_lastBatchFinishedAt(services.host.clock().elapsed())
    , m_metadataSender(m_route, m_metrics, source.metadata)
{
    const auto& queue = m_config.queue;
    m_metrics.shardsMax.set(static_cast<double>(queue.maxShards));
    m_metrics.shardsMin.set(static_cast<double>(queue.minShards));
    m_metrics.shardsDesired.set(static_cast<double>(queue.minShards));
    m_metrics.shardCapacity.set(static_cast<double>(queue.capacity));
    m_metrics.samplesPerSendMax.set(static_cast<double>(queue.maxSamplesPerSend));
    cacheHeadSeries();
    startShards(std::max(1LL, queue.minShards));
    if (m_config.metadata.send && m_route.protocol == WriteProtocol::V1)
        m_metadataSender.start();
    m_route.log("info", "Starting WAL watcher", {{"queue", m_route.name}});
}

WriteQueue::~WriteQueue() = default;

void WriteQueue::cacheSeries(tsdb::SeriesRef ref, const model::Labels& labels)
{
    auto outgoingLabels = addMissingExternalLabels(labels, m_externalLabels);
    const bool isKept = relabel(outgoingLabels, m_config.writeRelabelConfigs) && !outgoingLabels.empty();
    m_series[ref] = {isKept ? std::move(outgoingLabels) : model::Labels(), !isKept};
}

/// Caches the labels of all series in the TSDB head. The queue starts reading at the end of the WAL, so it never sees
/// the records that defined these series.
void WriteQueue::cacheHeadSeries()
{
    using Times = std::numeric_limits<std::int64_t>;
    const auto headSeries = m_services.head.select({}, Times::min(), Times::max(), tsdb::Want::Labels);
    for (std::size_t i = 0; i < headSeries.size(); ++i)
        cacheSeries(headSeries.ref(i), headSeries.labels(i));
}

/// Removes cached series that have left the TSDB head, once enough have accumulated. Does nothing until the WAL is
/// fully read, because unread records may still refer to them.
void WriteQueue::evictDeadSeries()
{
    if (m_tail.position() < m_source.walEnd() || m_series.size() < m_services.head.stats().series + deadSeriesMax)
        return;
    std::erase_if(m_series, [this](const auto& entry) { return !m_services.head.contains(entry.first); });
}

void WriteQueue::scheduleRead()
{
    if (!m_readTimer.isRunning() && !m_isStalled)
        m_readTimer = m_services.host.clock().after(Duration::zero(), [this] { readWal(); });
}

void WriteQueue::readWal()
{
    const auto limitPosition = end();
    for (int records = 0; m_pendingShardCount == 0; ++records) {
        if (!enqueueCurrentRecord())
            return; // onShardProgress() resumes reading
        if (records == recordsPerReadMax) {
            scheduleRead();
            return;
        }
        const auto lostBefore = m_tail.lostSegments();
        std::string_view record;
        const bool hasRecord = m_tail.next(limitPosition, record);
        if (m_tail.lostSegments() > lostBefore)
            m_route.log("error", "error tailing WAL", {{"err", std::string("a part of the log is gone")}});
        if (!hasRecord)
            break;
        m_nextSample = m_nextExemplar = 0;
        if (!record.empty())
            m_metrics.countWalRecord(static_cast<tsdb::wal::RecordType>(record.front()), m_tail.position().segment);
        if (const auto decoded = m_decoder.decode(record); !decoded) {
            m_metrics.countDecodeFailure();
            m_route.log("error", "error tailing WAL", {{"err", decoded.error().message}});
        }
        for (const auto& series : m_decoder.records().series)
            cacheSeries(series.ref, series.labels);
    }
    if (!m_stopPosition)
        return;
    flushShards();
    if (isDrained())
        finishStopping();
}

/// Passes the remaining samples and exemplars of the last decoded WAL record to the remote write shards. Returns false
/// if a shard is full.
bool WriteQueue::enqueueCurrentRecord()
{
    const auto records = m_decoder.records();
    for (; m_nextSample < records.samples.size(); ++m_nextSample) {
        const auto& sample = records.samples[m_nextSample];
        if (sample.t > m_source.startedAt &&
            !enqueueSample(
                sample.ref, {.series = {}, .t = sample.t, .v = sample.v, .isExemplar = false, .exemplarLabels = {}}))
            return false;
    }
    for (; m_config.sendExemplars && m_nextExemplar < records.exemplars.size(); ++m_nextExemplar) {
        const auto& exemplar = records.exemplars[m_nextExemplar];
        if (!enqueueSample(exemplar.ref,
                {.series = {},
                    .t = exemplar.t,
                    .v = exemplar.v,
                    .isExemplar = true,
                    .exemplarLabels = exemplar.labels}))
            return false;
    }
    return true;
}

bool WriteQueue::enqueueSample(tsdb::SeriesRef ref, OutgoingSample sample)
{
    const OutgoingCount count{sample.isExemplar ? 0 : 1, sample.isExemplar ? 1 : 0};
    auto found = m_series.find(ref);
    if (found == m_series.end())
        if (const auto labels = m_services.head.labelsOf(ref)) { // the series had no samples when the queue started
            cacheSeries(ref, *labels);
            found = m_series.find(ref);
        }
    if (found == m_series.end() || found->second.isDropped) {
        m_metrics.countDropped(
            found == m_series.end() ? WriteDropReason::UnknownSeries : WriteDropReason::ByRelabelling, count);
        m_shardCalculator.recordDropped();
        return true;
    }
    auto& shard = *m_shards[ref % m_shards.size()];
    if (!shard.hasSpace()) {
        m_isStalled = true;
        m_metrics.enqueueRetries.add();
        return false;
    }
    m_metrics.updateHighestQueued(sample.t);
    sample.series = found->second.labels;
    shard.add(std::move(sample), m_services.host.trace().currentCause());
    return true;
}

std::size_t WriteQueue::pendingSampleCount() const
{
    std::size_t total = 0;
    for (const auto& shard : m_shards)
        total += shard->size();
    return total;
}

void WriteQueue::onShardProgress()
{
    m_isStalled = false;
    const bool isEmpty = std::ranges::all_of(m_shards, &WriteShard::isEmpty);
    if (m_pendingShardCount > 0 && isEmpty && !m_stopPosition)
        startShards(std::exchange(m_pendingShardCount, 0));
    if (m_stopPosition && isDrained())
        return finishStopping();
    scheduleRead();
}

bool WriteQueue::isDrained() const
{
    return std::ranges::all_of(m_shards, &WriteShard::isEmpty) && m_tail.position() >= end();
}

/// Makes the shards send without waiting for full batches.
void WriteQueue::flushShards()
{
    for (const auto& shard : m_shards)
        shard->flush();
}

void WriteQueue::startShards(long long count)
{
    m_shards.clear();
    m_shards.reserve(static_cast<std::size_t>(count));
    for (long long i = 0; i < count; ++i)
        m_shards.push_back(std::make_unique<WriteShard>(m_route, m_metrics, m_shardCalculator, m_shardCallbacks));
    m_metrics.shards.set(static_cast<double>(count));
}

/// Starts changing the number of shards to `count`. The old shards are flushed before the new shards start, so that the
/// samples of a series stay in order.
void WriteQueue::reshard(long long count)
{
    const auto currentShards = std::ssize(m_shards);
    m_route.log("info", "Remote storage resharding",
        {{"from", static_cast<std::int64_t>(currentShards)}, {"to", static_cast<std::int64_t>(count)}});
    m_services.host.trace().record(kind::remoteWriteShards,
        {{"to", m_route.storeName}, {"before", static_cast<std::int64_t>(currentShards)},
            {"shards", static_cast<std::int64_t>(count)}});
    m_pendingShardCount = count;
    flushShards();
    onShardProgress();
}

void WriteQueue::tick()
{
    evictDeadSeries();
    const double newestSent = m_metrics.highestSent();
    const double delay = newestSent > 0 ? m_source.highestTimestamp - newestSent : 0;
    const auto currentShards = static_cast<long long>(m_shards.size());
    const auto desired = m_shardCalculator.calculate(
        m_source.samplesIn.value(), delay, currentShards, m_config.queue.minShards, m_config.queue.maxShards);
    if (desired.exact)
        m_metrics.shardsDesired.set(*desired.exact);
    if (desired.shards == currentShards || m_pendingShardCount > 0 || m_stopPosition)
        return;
    // More shards do not help if the store is not responding.
    const auto elapsed = m_services.host.clock().elapsed();
    if (elapsed - m_lastBatchFinishedAt > 2 * m_config.queue.batchSendDeadline || m_isRetrying)
        return m_route.log("warn", "Skipping resharding, last successful send was beyond threshold", {});
    reshard(desired.shards);
}

void WriteQueue::onAttemptFinished(const WriteDelivery::AttemptResult& result)
{
    auto& trace = m_services.host.trace();
    if (result.isFinal)
        m_lastBatchFinishedAt = m_services.host.clock().elapsed();
    if (!result.isFinal && !m_isRetrying) {
        m_route.log("warn", "Failed to send batch, retrying", {{"err", result.error}});
        trace.record(kind::remoteWriteStuck, {{"to", m_route.storeName}, {"error", result.error}});
    }
    if (result.isFinal && m_isRetrying)
        trace.record(kind::remoteWriteResumed,
            {{"to", m_route.storeName}, {"behind", m_source.highestTimestamp - m_metrics.highestSent()}});
    m_isRetrying = !result.isFinal;
}

void WriteQueue::stop(Duration timeout, std::function<void()> done)
{
    m_route.log("info", "Stopping remote storage...", {});
    m_stopPosition = m_source.walEnd();
    m_onStopped = std::move(done);
    m_metadataSender.stop();
    m_pendingShardCount = 0; // cancel any pending resharding
    m_flushDeadlineTimer = m_services.host.clock().after(timeout, [this] {
        m_route.log("error", "Failed to flush all samples on shutdown",
            {{"count", static_cast<std::int64_t>(pendingSampleCount())}});
        finishStopping();
    });
    flushShards();
    m_isStalled = false;
    scheduleRead();
}

void WriteQueue::finishStopping()
{
    if (std::exchange(m_isFinished, true))
        return;
    m_flushDeadlineTimer.stop();
    m_readTimer.stop();
    m_route.log("info", "Remote storage stopped.", {});
    m_onStopped();
}

} // namespace halab::prometheus
