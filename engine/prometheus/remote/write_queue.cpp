#include "prometheus/remote/write_queue.h"

#include "host/http/error_text.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <iterator>
#include <limits>

namespace halab::prometheus {

namespace {

/// The number of WAL records to read before yielding to the event loop.
constexpr int recordsInTurn = 50;
/// Series that have left the head are evicted once the cache has this many more series than the head.
constexpr std::size_t deadSeriesMax = 10'000;

Url urlOf(const RemoteWriteConfig& config)
{
    auto url = parseUrl(config.url);
    return url ? std::move(*url) : Url{};
}

/// Adds the external labels that the series does not already have.
model::Labels withExternal(const model::Labels& series, const model::Labels& external)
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
          .url = urlOf(m_config),
          .shownUrl = http::shownUrl(urlOf(m_config)),
          .to = placeName(services.host.network(), urlOf(m_config).host, urlOf(m_config).portOrDefault()),
          .protocol = m_config.protobufMessage == messageV2 ? WriteProtocol::V2 : WriteProtocol::V1,
          .client = *m_client}
    , m_sharedMetrics(std::move(metrics))
    , m_metrics(*m_sharedMetrics)
    , m_news{.answered = [this](const auto& answer) { answered(answer); }, .changed = [this] { shardChanged(); }}
    , m_tail(services.host.disk(), source.folder, source.end())
    , m_lastAnswer(services.host.clock().elapsed())
    , m_metadata(m_route, m_metrics, source.metadata)
{
    const auto& queue = m_config.queue;
    m_metrics.shardsMax.set(static_cast<double>(queue.maxShards));
    m_metrics.shardsMin.set(static_cast<double>(queue.minShards));
    m_metrics.shardsDesired.set(static_cast<double>(queue.minShards));
    m_metrics.shardCapacity.set(static_cast<double>(queue.capacity));
    m_metrics.samplesPerSendMax.set(static_cast<double>(queue.maxSamplesPerSend));
    learnAll();
    startShards(std::max(1LL, queue.minShards));
    if (m_config.metadata.send && m_route.protocol == WriteProtocol::V1)
        m_metadata.start();
    m_route.log("info", "Starting WAL watcher", {{"queue", m_route.name}});
}

WriteQueue::~WriteQueue() = default;

void WriteQueue::learn(tsdb::SeriesRef ref, const model::Labels& labels)
{
    auto sent = withExternal(labels, m_externalLabels);
    const bool isKept = relabel(sent, m_config.writeRelabelConfigs) && !sent.empty();
    m_series[ref] = {isKept ? std::move(sent) : model::Labels(), !isKept};
}

/// The queue starts after the WAL records of the existing series, so it takes them from the head.
void WriteQueue::learnAll()
{
    using Times = std::numeric_limits<std::int64_t>;
    const auto all = m_services.head.select({}, Times::min(), Times::max(), tsdb::Want::Labels);
    for (std::size_t i = 0; i < all.size(); ++i)
        learn(all.ref(i), all.labels(i));
}

/// Evicts only when the WAL is fully read, because unread records may still refer to the series.
void WriteQueue::forgetDead()
{
    if (m_tail.place() < m_source.end() || m_series.size() < m_services.head.stats().series + deadSeriesMax)
        return;
    std::erase_if(m_series, [this](const auto& entry) { return !m_services.head.contains(entry.first); });
}

void WriteQueue::wake()
{
    if (!m_wake.isRunning() && !m_isStalled)
        m_wake = m_services.host.clock().after(Duration::zero(), [this] { read(); });
}

void WriteQueue::read()
{
    const auto written = end();
    for (int records = 0; m_wantedShards == 0; ++records) {
        if (!takeRecords())
            return; // onShardProgress() resumes reading
        if (records == recordsInTurn) {
            wake();
            return;
        }
        const auto lost = m_tail.lostSegments();
        std::string_view record;
        const bool isThere = m_tail.next(written, record);
        if (m_tail.lostSegments() > lost)
            m_route.log("error", "error tailing WAL", {{"err", std::string("a part of the log is gone")}});
        if (!isThere)
            break;
        m_nextSample = m_nextExemplar = 0;
        if (!record.empty())
            m_metrics.read(static_cast<tsdb::wal::RecordType>(record.front()), m_tail.place().segment);
        if (const auto decoded = m_decoder.decode(record); !decoded) {
            m_metrics.failedToRead();
            m_route.log("error", "error tailing WAL", {{"err", decoded.error().message}});
        }
        for (const auto& series : m_decoder.records().series)
            learn(series.ref, series.labels);
    }
    if (!m_until)
        return;
    hurryShards();
    if (isThrough())
        finish();
}

/// Enqueues the rest of the last decoded record. Returns false if a shard is full.
bool WriteQueue::takeRecords()
{
    const auto records = m_decoder.records();
    for (; m_nextSample < records.samples.size(); ++m_nextSample) {
        const auto& sample = records.samples[m_nextSample];
        if (sample.t > m_source.startedAt &&
            !take(sample.ref, {.series = {}, .t = sample.t, .v = sample.v, .isExemplar = false, .exemplar = {}}))
            return false;
    }
    for (; m_config.sendExemplars && m_nextExemplar < records.exemplars.size(); ++m_nextExemplar) {
        const auto& exemplar = records.exemplars[m_nextExemplar];
        if (!take(exemplar.ref,
                {.series = {}, .t = exemplar.t, .v = exemplar.v, .isExemplar = true, .exemplar = exemplar.labels}))
            return false;
    }
    return true;
}

bool WriteQueue::take(tsdb::SeriesRef ref, OutgoingSample sample)
{
    const OutgoingCount one{sample.isExemplar ? 0 : 1, sample.isExemplar ? 1 : 0};
    auto found = m_series.find(ref);
    if (found == m_series.end())
        if (const auto labels = m_services.head.labelsOf(ref)) { // the series had no samples when the queue started
            learn(ref, *labels);
            found = m_series.find(ref);
        }
    if (found == m_series.end() || found->second.isDropped) {
        m_metrics.dropped(found == m_series.end() ? WriteDrop::UnknownSeries : WriteDrop::ByRelabelling, one);
        m_rates.dropped();
        return true;
    }
    auto& shard = *m_shards[ref % m_shards.size()];
    if (!shard.hasRoom()) {
        m_isStalled = true;
        m_metrics.enqueueRetries.add();
        return false;
    }
    m_metrics.queued(sample.t);
    sample.series = found->second.labels;
    shard.add(std::move(sample), m_services.host.trace().currentCause());
    return true;
}

std::size_t WriteQueue::waiting() const
{
    std::size_t all = 0;
    for (const auto& shard : m_shards)
        all += shard->size();
    return all;
}

void WriteQueue::shardChanged()
{
    m_isStalled = false;
    const bool isEmpty = std::ranges::all_of(m_shards, &WriteShard::isEmpty);
    if (m_wantedShards > 0 && isEmpty && !m_until)
        startShards(std::exchange(m_wantedShards, 0));
    if (m_until && isThrough())
        return finish();
    wake();
}

bool WriteQueue::isThrough() const
{
    return std::ranges::all_of(m_shards, &WriteShard::isEmpty) && m_tail.place() >= end();
}

/// Makes the shards send without waiting for full batches.
void WriteQueue::hurryShards()
{
    for (const auto& shard : m_shards)
        shard->hurry();
}

void WriteQueue::startShards(long long count)
{
    m_shards.clear();
    m_shards.reserve(static_cast<std::size_t>(count));
    for (long long i = 0; i < count; ++i)
        m_shards.push_back(std::make_unique<WriteShard>(m_route, m_metrics, m_rates, m_news));
    m_metrics.shards.set(static_cast<double>(count));
}

/// The old shards are flushed before the new ones start, so that the samples of a series stay in order.
void WriteQueue::reshard(long long count)
{
    const auto now = std::ssize(m_shards);
    m_route.log("info", "Remote storage resharding",
        {{"from", static_cast<std::int64_t>(now)}, {"to", static_cast<std::int64_t>(count)}});
    m_services.host.trace().record(kind::remoteWriteShards,
        {{"to", m_route.to}, {"before", static_cast<std::int64_t>(now)}, {"shards", static_cast<std::int64_t>(count)}});
    m_wantedShards = count;
    hurryShards();
    shardChanged();
}

void WriteQueue::tick()
{
    forgetDead();
    const double newestSent = m_metrics.highestSent();
    const double delay = newestSent > 0 ? m_source.newestIn - newestSent : 0;
    const auto now = static_cast<long long>(m_shards.size());
    const auto wanted =
        m_rates.reckon(m_source.samplesIn.value(), delay, now, m_config.queue.minShards, m_config.queue.maxShards);
    if (wanted.exact)
        m_metrics.shardsDesired.set(*wanted.exact);
    if (wanted.shards == now || m_wantedShards > 0 || m_until)
        return;
    // More shards do not help if the store is not responding.
    const auto elapsed = m_services.host.clock().elapsed();
    if (elapsed - m_lastAnswer > 2 * m_config.queue.batchSendDeadline || m_isStuck)
        return m_route.log("warn", "Skipping resharding, last successful send was beyond threshold", {});
    reshard(wanted.shards);
}

void WriteQueue::answered(const WriteDelivery::Answer& answer)
{
    auto& trace = m_services.host.trace();
    if (answer.isFinal)
        m_lastAnswer = m_services.host.clock().elapsed();
    if (!answer.isFinal && !m_isStuck) {
        m_route.log("warn", "Failed to send batch, retrying", {{"err", answer.error}});
        trace.record(kind::remoteWriteStuck, {{"to", m_route.to}, {"error", answer.error}});
    }
    if (answer.isFinal && m_isStuck)
        trace.record(
            kind::remoteWriteResumed, {{"to", m_route.to}, {"behind", m_source.newestIn - m_metrics.highestSent()}});
    m_isStuck = !answer.isFinal;
}

void WriteQueue::stop(Duration limit, std::function<void()> done)
{
    m_route.log("info", "Stopping remote storage...", {});
    m_until = m_source.end();
    m_stopped = std::move(done);
    m_metadata.stop();
    m_wantedShards = 0; // cancel any pending resharding
    m_limit = m_services.host.clock().after(limit, [this] {
        m_route.log(
            "error", "Failed to flush all samples on shutdown", {{"count", static_cast<std::int64_t>(waiting())}});
        finish();
    });
    hurryShards();
    m_isStalled = false;
    wake();
}

void WriteQueue::finish()
{
    if (std::exchange(m_isOver, true))
        return;
    m_limit.stop();
    m_wake.stop();
    m_route.log("info", "Remote storage stopped.", {});
    m_stopped();
}

} // namespace halab::prometheus
