#include "prometheus/remote/remote_writer.h"

#include "base/hash.h"
#include "host/http/error_text.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace halab::prometheus {

std::string nameOfQueue(const RemoteWriteConfig& config, const Traits& traits)
{
    if (!config.name.empty())
        return config.name;
    // Print a configuration with only this element, and strip the list indentation from it.
    Config alone;
    alone.remoteWrites = {config};
    const auto printed = printConfig(alone, traits);
    constexpr std::string_view key = "\nremote_write:\n";
    constexpr std::size_t indent = 2, digits = 6;
    std::string text;
    const auto found = printed.find(key);
    for (auto at = found == std::string::npos ? printed.size() : found + key.size(); at < printed.size();) {
        const auto end = std::min(printed.find('\n', at), printed.size());
        const auto line = std::string_view(printed).substr(at, end - at);
        if (!line.starts_with("- ") && !line.starts_with("  "))
            break;
        text.append(line.substr(indent)).append("\n");
        at = end + 1;
    }
    std::string hex;
    for (const char c : md5(text.empty() ? config.url : text))
        for (const int half : {(c >> 4) & 15, c & 15})
            hex += "0123456789abcdef"[half];
    return hex.substr(0, digits);
}

RemoteWriter::RemoteWriter(Services& services, Storage& storage, MetadataSender::Known metadata)
    : m_services(services)
    , m_storage(storage)
    , m_source{.folder = {},
          .end = [&storage] { return storage.logEnd(); },
          .metadata = std::move(metadata),
          .samplesIn = {}}
    , m_samplesIn(services.metrics.counter("prometheus_remote_storage_samples_in_total",
          "Samples in to remote storage, compare to samples out for queue managers."))
    , m_newestIn(services.metrics.gauge("prometheus_remote_storage_highest_timestamp_in_seconds",
          std::string("Highest timestamp that has come into the remote storage via the Appender interface, in seconds "
                      "since epoch.") +
              (services.options.traits().quotesRefusals ? " Initialized to 0 when no data has been received yet."
                                                        : "")))
    , m_ticker(services.host)
{
    declareMetrics();
    storage.onLogged([this](const tsdb::CommitRecords& records) { logged(records); });
}

RemoteWriter::~RemoteWriter() { m_storage.onLogged({}); }

/// These metrics are for features that we lack. They stay 0, but dashboards query them.
void RemoteWriter::declareMetrics()
{
    m_services.metrics.counter("prometheus_remote_storage_histograms_in_total",
        "HistogramSamples in to remote storage, compare to histograms out for queue managers.");
    m_services.metrics.counter("prometheus_remote_storage_string_interner_zero_reference_releases_total",
        "The number of times release has been called for strings that are not interned.");
}

void RemoteWriter::logged(const tsdb::CommitRecords& records)
{
    if (!records.samples.empty()) {
        const auto newest = std::ranges::max_element(records.samples, {}, &tsdb::LoggedSample::t)->t / 1000;
        m_source.newestIn = std::max(m_source.newestIn, static_cast<double>(newest));
        m_newestIn.set(m_source.newestIn);
        m_samplesIn.add(static_cast<double>(records.samples.size()));
        m_source.samplesIn.add(static_cast<double>(records.samples.size()));
    }
    for (const auto& queue : m_queues)
        queue->wake();
}

void RemoteWriter::tick()
{
    m_source.samplesIn.tick();
    for (const auto& queue : m_queues)
        queue->tick();
}

void RemoteWriter::apply(const Config& config)
{
    m_source.folder = m_storage.logFolder(); // agent mode uses a different directory
    if (m_source.startedAt == 0)
        m_source.startedAt = unixMilliseconds(m_services.host.clock().now());
    const bool sameLabels = config.global.externalLabels == m_externalLabels;
    m_externalLabels = config.global.externalLabels;
    auto before = std::exchange(m_queues, {});
    std::vector<std::unique_ptr<WriteQueue>> kept;
    kept.reserve(config.remoteWrites.size());
    for (const auto& wanted : config.remoteWrites) {
        const auto isIt = [&](const auto& queue) { return queue && sameLabels && queue->config() == wanted; };
        const auto found = std::ranges::find_if(before, isIt);
        kept.push_back(found == before.end() ? nullptr : std::move(*found));
    }
    for (auto& queue : before)
        if (queue)
            retire(std::move(queue));
    for (std::size_t i = 0; i < kept.size(); ++i)
        m_queues.push_back(kept[i] ? std::move(kept[i]) : begin(config.remoteWrites[i]));
    if (m_queues.empty())
        m_ticker.stop();
    else
        m_ticker.start(shardUpdateInterval, [this] { tick(); });
}

std::unique_ptr<WriteQueue> RemoteWriter::begin(const RemoteWriteConfig& config)
{
    const auto name = nameOfQueue(config, m_services.options.traits());
    const auto parsed = parseUrl(config.url);
    const auto url = parsed ? http::shownUrl(*parsed) : config.url;
    auto& known = m_metrics[{name, url}];
    auto metrics = known.lock();
    if (!metrics)
        known = metrics = std::make_shared<WriteMetrics>(m_services.metrics, m_services.options.traits(), name, url);
    return std::make_unique<WriteQueue>(m_services, m_source, config, m_externalLabels, name, std::move(metrics));
}

std::int64_t RemoteWriter::sentBefore() const
{
    auto lowest = m_queues.empty() ? 0 : std::numeric_limits<std::int64_t>::max();
    for (const auto& queue : m_queues)
        lowest = std::min(lowest, queue->sentBefore());
    return lowest;
}

void RemoteWriter::retire(std::unique_ptr<WriteQueue> queue)
{
    m_retired.push_back(std::move(queue));
    // Defer the cleanup, because it destroys the queue that makes this callback.
    m_retired.back()->stop(m_services.options.remoteFlushDeadline,
        [this] { m_unwind = m_services.host.clock().after(Duration::zero(), [this] { forgetFinished(); }); });
}

void RemoteWriter::forgetFinished()
{
    std::erase_if(m_retired, [](const auto& queue) { return queue->isOver(); });
    if (!m_retired.empty() || !m_stopped)
        return;
    const auto done = std::exchange(m_stopped, nullptr);
    done();
}

void RemoteWriter::stop(std::function<void()> done)
{
    m_ticker.stop();
    m_stopped = std::move(done);
    for (auto& queue : std::exchange(m_queues, {}))
        retire(std::move(queue));
    if (m_retired.empty())
        m_unwind = m_services.host.clock().after(Duration::zero(), [this] { forgetFinished(); });
}

} // namespace halab::prometheus
