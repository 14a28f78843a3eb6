#include "prometheus/remote/write_shard.h"

#include "host/vocabulary.h"
#include "prometheus/ticker.h"

#include <algorithm>
#include <iterator>

namespace halab::prometheus {

WriteShard::WriteShard(
    const WriteRoute& route, WriteMetrics& metrics, ShardCalculator& calculator, const WriteShardCallbacks& callbacks)
    : m_route(route)
    , m_metrics(metrics)
    , m_shardCalculator(calculator)
    , m_callbacks(callbacks)
    , m_batchSizeMax(static_cast<std::size_t>(std::max(1LL, route.config.queue.maxSamplesPerSend)))
    , m_capacity(std::max(m_batchSizeMax, static_cast<std::size_t>(std::max(0LL, route.config.queue.capacity))))
    , m_deadlineOrigin(route.services.host.clock().elapsed())
{
}

void WriteShard::add(OutgoingSample sample, EventId cause)
{
    (sample.isExemplar ? m_metrics.pending.exemplars : m_metrics.pending.samples).add();
    m_buffer.push_back(std::move(sample));
    m_lastSampleCause = cause;
    if (m_isSending)
        return;
    if (m_buffer.size() >= m_batchSizeMax)
        startBatch();
    else if (!m_deadlineTimer.isRunning())
        startDeadlineTimer();
}

void WriteShard::flush()
{
    m_isFlushing = true;
    if (!m_isSending && !m_buffer.empty())
        startBatch();
}

/// Starts the timer that sends an incomplete batch. It fires at the next multiple of batch_send_deadline after
/// m_deadlineOrigin, because Prometheus' timer keeps running while the shard is empty.
void WriteShard::startDeadlineTimer()
{
    auto& host = m_route.services.host;
    const auto period = std::max<Duration>(m_route.config.queue.batchSendDeadline, std::chrono::milliseconds{1});
    const auto sinceOrigin = host.clock().elapsed() - m_deadlineOrigin;
    m_deadlineTimer = afterWithoutCause(host, period - sinceOrigin % period, [this] {
        if (!m_isSending && !m_buffer.empty())
            startBatch();
    });
}

void WriteShard::startBatch()
{
    m_deadlineTimer.stop();
    m_isSending = true;
    const auto count = static_cast<std::ptrdiff_t>(std::min(m_batchSizeMax, m_buffer.size()));
    m_batch.assign(std::make_move_iterator(m_buffer.begin()), std::make_move_iterator(m_buffer.begin() + count));
    m_buffer.erase(m_buffer.begin(), m_buffer.begin() + count);
    m_message.clear();
    m_batchStartedAt = m_route.services.host.clock().elapsed();
    m_delivery = std::make_unique<WriteDelivery>(m_route,
        WriteDelivery::Hooks{.makeMessage = [this](int attempt) { return prepareMessage(attempt); },
            .onAttemptFinished = [this](const auto& result) { onAttemptFinished(result); },
            .onNothingToSend = [this] { endBatch(); }});
    m_delivery->start();
}

/// Applies sample_age_limit. Called before each attempt.
void WriteShard::dropExpiredSamples()
{
    const auto limit = m_route.config.queue.sampleAgeLimit;
    if (limit <= Duration::zero())
        return;
    const auto oldest = unixMilliseconds(m_route.services.host.clock().now() - limit);
    const auto expired = std::ranges::stable_partition(m_batch, [&](const auto& sample) { return sample.t >= oldest; });
    if (expired.empty())
        return;
    const auto count = countOutgoing(expired);
    m_metrics.countDropped(WriteDropReason::TooOld, count);
    m_metrics.pending.add({-count.samples, -count.exemplars});
    m_batch.erase(expired.begin(), expired.end());
    m_message.clear();
}

std::string WriteShard::prepareMessage(int attempt)
{
    dropExpiredSamples();
    if (m_batch.empty())
        return {};
    if (m_message.empty())
        m_message = encodeSampleMessage(m_batch, m_route.protocol);
    const auto count = countOutgoing(m_batch);
    m_metrics.total.add(count);
    auto& trace = m_route.services.host.trace();
    const auto causeScope = trace.because(attempt == 0 ? m_lastSampleCause : m_lastSendEvent);
    m_lastSendEvent = trace.record(kind::remoteWrite,
        {{"to", m_route.storeName}, {"samples", count.samples}, {"exemplars", count.exemplars},
            {"protocol", std::string(m_route.protocol == WriteProtocol::V1 ? "1.0" : "2.0")},
            {"attempt", static_cast<std::int64_t>(attempt + 1)}});
    return m_message;
}

void WriteShard::traceAttempt(const WriteDelivery::AttemptResult& result, const OutgoingCount& count) const
{
    auto& trace = m_route.services.host.trace();
    const auto causeScope = trace.because(m_lastSendEvent);
    Fields fields{{"to", m_route.storeName}, {"samples", count.samples}};
    if (result.error.empty()) {
        trace.record(kind::remoteWriteOk, std::move(fields));
        return;
    }
    fields.emplace_back("error", result.error);
    if (!result.isFinal)
        fields.emplace_back("again", seconds(result.retryDelay));
    trace.record(result.isFinal ? kind::remoteWriteLost : kind::remoteWriteFailed, std::move(fields));
}

void WriteShard::onAttemptFinished(const WriteDelivery::AttemptResult& attemptResult)
{
    auto result = attemptResult;
    const auto count = countOutgoing(m_batch);
    OutgoingCount accepted = result.error.empty() ? count : OutgoingCount{};
    // A protocol 2.0 store reports what it has written. A store without 2.0 support may respond with 204 and store
    // nothing.
    if (result.written)
        accepted = *result.written;
    if (result.error.empty() && result.written && accepted.samples + accepted.exemplars == 0)
        result.error = "sent v2 request with " + std::to_string(count.samples) + " samples, 0 histograms and " +
            std::to_string(count.exemplars) +
            " exemplars; got 2xx, but PRW 2.0 response header statistics indicate 0 samples, 0 histograms and 0 "
            "exemplars "
            "were accepted; assumining failure e.g. the target only supports PRW 1.0 prometheus.WriteRequest, but does "
            "not "
            "check the Content-Type header correctly";
    m_metrics.batchDuration.observe(seconds(result.duration));
    traceAttempt(result,
        result.error.empty() ? count
                             : OutgoingCount{count.samples - accepted.samples, count.exemplars - accepted.exemplars});
    m_callbacks.onAttemptFinished(result);
    if (!result.isFinal) {
        m_metrics.retried.add(count);
        return;
    }
    // As in Prometheus, these metrics include permanently rejected batches.
    m_metrics.bytes.add(static_cast<double>(m_delivery->sentBytes()));
    const auto newest = std::ranges::max_element(m_batch, {}, &OutgoingSample::t)->t / 1000;
    m_metrics.updateHighestSent(static_cast<double>(newest));
    if (!result.error.empty())
        m_route.log("error", "non-recoverable error",
            {{"count", count.samples}, {"exemplarCount", count.exemplars}, {"err", result.error}});
    m_metrics.failed.add({count.samples - accepted.samples, count.exemplars - accepted.exemplars});
    m_metrics.pending.add({-count.samples, -count.exemplars});
    m_shardCalculator.recordSent(
        count.samples + count.exemplars, m_route.services.host.clock().elapsed() - m_batchStartedAt);
    endBatch();
}

void WriteShard::endBatch()
{
    m_batch.clear();
    m_deadlineOrigin = m_route.services.host.clock().elapsed();
    // Deferred, because the delivery to be destroyed is calling us.
    m_nextBatchTimer = afterWithoutCause(m_route.services.host, Duration::zero(), [this] {
        m_delivery.reset();
        m_isSending = false;
        if (m_buffer.size() >= m_batchSizeMax || (m_isFlushing && !m_buffer.empty()))
            startBatch();
        else if (!m_buffer.empty())
            startDeadlineTimer();
        m_callbacks.onProgress(); // may destroy this shard
    });
}

} // namespace halab::prometheus
