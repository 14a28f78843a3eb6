#include "prometheus/remote/write_shard.h"

#include "host/vocabulary.h"
#include "prometheus/ticker.h"

#include <algorithm>
#include <iterator>

namespace halab::prometheus {

WriteShard::WriteShard(const WriteRoute& route, WriteMetrics& metrics, ShardCount& rates, const ShardNews& news)
    : m_route(route)
    , m_metrics(metrics)
    , m_rates(rates)
    , m_news(news)
    , m_sendMax(static_cast<std::size_t>(std::max(1LL, route.config.queue.maxSamplesPerSend)))
    , m_room(std::max(m_sendMax, static_cast<std::size_t>(std::max(0LL, route.config.queue.capacity))))
    , m_ticksSince(route.services.host.clock().elapsed())
{
}

void WriteShard::add(OutgoingSample sample, EventId cause)
{
    (sample.isExemplar ? m_metrics.pending.exemplars : m_metrics.pending.samples).add();
    m_waiting.push_back(std::move(sample));
    m_cause = cause;
    if (m_isBusy)
        return;
    if (m_waiting.size() >= m_sendMax)
        begin();
    else if (!m_deadline.isRunning())
        waitForMore();
}

void WriteShard::hurry()
{
    m_isHurried = true;
    if (!m_isBusy && !m_waiting.empty())
        begin();
}

/// Waits only until the next multiple of the deadline, because Prometheus' timer also runs while the shard is empty.
void WriteShard::waitForMore()
{
    auto& host = m_route.services.host;
    const auto every = std::max<Duration>(m_route.config.queue.batchSendDeadline, std::chrono::milliseconds{1});
    const auto since = host.clock().elapsed() - m_ticksSince;
    m_deadline = afterWithoutCause(host, every - since % every, [this] {
        if (!m_isBusy && !m_waiting.empty())
            begin();
    });
}

void WriteShard::begin()
{
    m_deadline.stop();
    m_isBusy = true;
    const auto count = static_cast<std::ptrdiff_t>(std::min(m_sendMax, m_waiting.size()));
    m_batch.assign(std::make_move_iterator(m_waiting.begin()), std::make_move_iterator(m_waiting.begin() + count));
    m_waiting.erase(m_waiting.begin(), m_waiting.begin() + count);
    m_message.clear();
    m_batchBegan = m_route.services.host.clock().elapsed();
    m_delivery = std::make_unique<WriteDelivery>(m_route,
        WriteDelivery::Hooks{.message = [this](int attempt) { return message(attempt); },
            .answered = [this](const auto& answer) { answered(answer); },
            .nothingLeft = [this] { endBatch(); }});
    m_delivery->begin();
}

/// Applies sample_age_limit. Called before each attempt.
void WriteShard::dropOld()
{
    const auto limit = m_route.config.queue.sampleAgeLimit;
    if (limit <= Duration::zero())
        return;
    const auto oldest = unixMilliseconds(m_route.services.host.clock().now() - limit);
    const auto old = std::ranges::stable_partition(m_batch, [&](const auto& sample) { return sample.t >= oldest; });
    if (old.empty())
        return;
    const auto count = countOf(old);
    m_metrics.dropped(WriteDrop::TooOld, count);
    m_metrics.pending.add({-count.samples, -count.exemplars});
    m_batch.erase(old.begin(), old.end());
    m_message.clear();
}

std::string WriteShard::message(int attempt)
{
    dropOld();
    if (m_batch.empty())
        return {};
    if (m_message.empty())
        m_message = writeMessage(m_batch, m_route.protocol);
    const auto count = countOf(m_batch);
    m_metrics.total.add(count);
    auto& trace = m_route.services.host.trace();
    const auto because = trace.because(attempt == 0 ? m_cause : m_sent);
    m_sent = trace.record(kind::remoteWrite,
        {{"to", m_route.to}, {"samples", count.samples}, {"exemplars", count.exemplars},
            {"protocol", std::string(m_route.protocol == WriteProtocol::V1 ? "1.0" : "2.0")},
            {"attempt", static_cast<std::int64_t>(attempt + 1)}});
    return m_message;
}

void WriteShard::tell(const WriteDelivery::Answer& answer, const OutgoingCount& count) const
{
    auto& trace = m_route.services.host.trace();
    const auto because = trace.because(m_sent);
    Fields fields{{"to", m_route.to}, {"samples", count.samples}};
    if (answer.error.empty()) {
        trace.record(kind::remoteWriteOk, std::move(fields));
        return;
    }
    fields.emplace_back("error", answer.error);
    if (!answer.isFinal)
        fields.emplace_back("again", seconds(answer.pause));
    trace.record(answer.isFinal ? kind::remoteWriteLost : kind::remoteWriteFailed, std::move(fields));
}

void WriteShard::answered(const WriteDelivery::Answer& reply)
{
    auto answer = reply;
    const auto count = countOf(m_batch);
    OutgoingCount taken = answer.error.empty() ? count : OutgoingCount{};
    // A protocol 2.0 store reports what it has written. A store without 2.0 support may respond with 204 and store
    // nothing.
    if (answer.written)
        taken = *answer.written;
    if (answer.error.empty() && answer.written && taken.samples + taken.exemplars == 0)
        answer.error = "sent v2 request with " + std::to_string(count.samples) + " samples, 0 histograms and " +
            std::to_string(count.exemplars) +
            " exemplars; got 2xx, but PRW 2.0 response header statistics indicate 0 samples, 0 histograms and 0 "
            "exemplars "
            "were accepted; assumining failure e.g. the target only supports PRW 1.0 prometheus.WriteRequest, but does "
            "not "
            "check the Content-Type header correctly";
    m_metrics.batchDuration.observe(seconds(answer.took));
    tell(answer,
        answer.error.empty() ? count : OutgoingCount{count.samples - taken.samples, count.exemplars - taken.exemplars});
    m_news.answered(answer);
    if (!answer.isFinal) {
        m_metrics.retried.add(count);
        return;
    }
    // As in Prometheus, these metrics include permanently rejected batches.
    m_metrics.bytes.add(static_cast<double>(m_delivery->bytes()));
    const auto newest = std::ranges::max_element(m_batch, {}, &OutgoingSample::t)->t / 1000;
    m_metrics.sent(static_cast<double>(newest));
    if (!answer.error.empty())
        m_route.log("error", "non-recoverable error",
            {{"count", count.samples}, {"exemplarCount", count.exemplars}, {"err", answer.error}});
    m_metrics.failed.add({count.samples - taken.samples, count.exemplars - taken.exemplars});
    m_metrics.pending.add({-count.samples, -count.exemplars});
    m_rates.sent(count.samples + count.exemplars, m_route.services.host.clock().elapsed() - m_batchBegan);
    endBatch();
}

void WriteShard::endBatch()
{
    m_batch.clear();
    m_ticksSince = m_route.services.host.clock().elapsed();
    // Deferred, because the delivery to be destroyed is calling us.
    m_next = afterWithoutCause(m_route.services.host, Duration::zero(), [this] {
        m_delivery.reset();
        m_isBusy = false;
        if (m_waiting.size() >= m_sendMax || (m_isHurried && !m_waiting.empty()))
            begin();
        else if (!m_waiting.empty())
            waitForMore();
        m_news.changed(); // may destroy this shard
    });
}

} // namespace halab::prometheus
