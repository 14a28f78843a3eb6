#include "prometheus/remote/remote_writer.h"

#include "base/hash.h"
#include "host/http/error_text.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace halab::prometheus {

std::string writeQueueName(const RemoteWriteConfig& config, const Traits& traits)
{
    if (!config.name.empty())
        return config.name;
    // Print a configuration with only this element, and strip the list indentation from it.
    Config singleConfig;
    singleConfig.remoteWrites = {config};
    const auto printed = printConfig(singleConfig, traits);
    constexpr std::string_view key = "\nremote_write:\n";
    constexpr std::size_t indent = 2, digits = 6;
    std::string text;
    const auto found = printed.find(key);
    for (auto lineStart = found == std::string::npos ? printed.size() : found + key.size();
         lineStart < printed.size();) {
        const auto end = std::min(printed.find('\n', lineStart), printed.size());
        const auto line = std::string_view(printed).substr(lineStart, end - lineStart);
        if (!line.starts_with("- ") && !line.starts_with("  "))
            break;
        text.append(line.substr(indent)).append("\n");
        lineStart = end + 1;
    }
    return toHex(md5(text.empty() ? config.url : text)).substr(0, digits);
}

RemoteWriter::RemoteWriter(Services& services, Storage& storage, MetadataSender::MetadataProvider metadata)
    : m_services(services)
    , m_storage(storage)
    , m_source{.walDirectory = {},
          .walEnd = [&storage] { return storage.logEnd(); },
          .metadata = std::move(metadata),
          .samplesIn = {}}
    , m_samplesInCounter(services.metrics.counter("prometheus_remote_storage_samples_in_total",
          "Samples in to remote storage, compare to samples out for queue managers."))
    , m_highestTimestampGauge(services.metrics.gauge("prometheus_remote_storage_highest_timestamp_in_seconds",
          std::string("Highest timestamp that has come into the remote storage via the Appender interface, in seconds "
                      "since epoch.") +
              (services.options.traits().reportsFullErrorBody ? " Initialized to 0 when no data has been received yet."
                                                              : "")))
    , m_ticker(services.host)
{
    declarePlaceholderMetrics();
    storage.onLogged([this](const tsdb::CommitRecords& records) { onWalWrite(records); });
}

RemoteWriter::~RemoteWriter() { m_storage.onLogged({}); }

/// Registers the metrics of Prometheus features that we do not implement. They stay 0, and exist because dashboards
/// query them.
void RemoteWriter::declarePlaceholderMetrics()
{
    m_services.metrics.counter("prometheus_remote_storage_histograms_in_total",
        "HistogramSamples in to remote storage, compare to histograms out for queue managers.");
    m_services.metrics.counter("prometheus_remote_storage_string_interner_zero_reference_releases_total",
        "The number of times release has been called for strings that are not interned.");
}

void RemoteWriter::onWalWrite(const tsdb::CommitRecords& records)
{
    if (!records.samples.empty()) {
        const auto newest = std::ranges::max_element(records.samples, {}, &tsdb::LoggedSample::t)->t / 1000;
        m_source.highestTimestamp = std::max(m_source.highestTimestamp, static_cast<double>(newest));
        m_highestTimestampGauge.set(m_source.highestTimestamp);
        m_samplesInCounter.add(static_cast<double>(records.samples.size()));
        m_source.samplesIn.add(static_cast<double>(records.samples.size()));
    }
    for (const auto& queue : m_queues)
        queue->scheduleRead();
}

void RemoteWriter::updateShardCounts()
{
    m_source.samplesIn.tick();
    for (const auto& queue : m_queues)
        queue->tick();
}

void RemoteWriter::apply(const Config& config)
{
    m_source.walDirectory = m_storage.logFolder(); // agent mode uses a different directory
    if (m_source.startedAt == 0)
        m_source.startedAt = unixMilliseconds(m_services.host.clock().now());
    const bool sameLabels = config.global.externalLabels == m_externalLabels;
    m_externalLabels = config.global.externalLabels;
    auto oldQueues = std::exchange(m_queues, {});
    std::vector<std::unique_ptr<WriteQueue>> reused;
    reused.reserve(config.remoteWrites.size());
    for (const auto& queueConfig : config.remoteWrites) {
        const auto isReusable = [&](const auto& queue) {
            return queue && sameLabels && queue->config() == queueConfig;
        };
        const auto found = std::ranges::find_if(oldQueues, isReusable);
        reused.push_back(found == oldQueues.end() ? nullptr : std::move(*found));
    }
    for (auto& queue : oldQueues)
        if (queue)
            retire(std::move(queue));
    for (std::size_t i = 0; i < reused.size(); ++i)
        m_queues.push_back(reused[i] ? std::move(reused[i]) : createQueue(config.remoteWrites[i]));
    if (m_queues.empty())
        m_ticker.stop();
    else
        m_ticker.start(shardUpdateInterval, [this] { updateShardCounts(); });
}

std::unique_ptr<WriteQueue> RemoteWriter::createQueue(const RemoteWriteConfig& config)
{
    const auto name = writeQueueName(config, m_services.options.traits());
    const auto parsed = parseUrl(config.url);
    const auto url = parsed ? http::urlWithoutPassword(*parsed) : config.url;
    auto& cached = m_metrics[{name, url}];
    auto metrics = cached.lock();
    if (!metrics)
        cached = metrics = std::make_shared<WriteMetrics>(m_services.metrics, m_services.options.traits(), name, url);
    return std::make_unique<WriteQueue>(m_services, m_source, config, m_externalLabels, name, std::move(metrics));
}

std::int64_t RemoteWriter::lowestSentTimestamp() const
{
    auto lowest = m_queues.empty() ? 0 : std::numeric_limits<std::int64_t>::max();
    for (const auto& queue : m_queues)
        lowest = std::min(lowest, queue->highestSentTimestamp());
    return lowest;
}

void RemoteWriter::retire(std::unique_ptr<WriteQueue> queue)
{
    m_retired.push_back(std::move(queue));
    // Defer the cleanup, because it destroys the queue that makes this callback.
    m_retired.back()->stop(m_services.options.remoteFlushDeadline, [this] {
        m_cleanupTimer = m_services.host.clock().after(Duration::zero(), [this] { removeFinishedQueues(); });
    });
}

void RemoteWriter::removeFinishedQueues()
{
    std::erase_if(m_retired, [](const auto& queue) { return queue->isFinished(); });
    if (!m_retired.empty() || !m_onStopped)
        return;
    const auto done = std::exchange(m_onStopped, nullptr);
    done();
}

void RemoteWriter::stop(std::function<void()> done)
{
    m_ticker.stop();
    m_onStopped = std::move(done);
    for (auto& queue : std::exchange(m_queues, {}))
        retire(std::move(queue));
    if (m_retired.empty())
        m_cleanupTimer = m_services.host.clock().after(Duration::zero(), [this] { removeFinishedQueues(); });
}

} // namespace halab::prometheus
