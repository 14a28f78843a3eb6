#include "prometheus/remote/metadata_sender.h"

#include <algorithm>
#include <span>

namespace halab::prometheus {

MetadataSender::MetadataSender(const WriteRoute& route, WriteMetrics& metrics, const Known& known)
    : m_route(route)
    , m_metrics(metrics)
    , m_known(known)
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
    m_next.stop();
    m_delivery.reset();
}

void MetadataSender::beginRound()
{
    if (m_delivery) // the previous round has not finished
        return;
    m_left = m_known();
    sendPart();
}

void MetadataSender::sendPart()
{
    m_delivery.reset();
    if (m_left.empty())
        return;
    const auto most = static_cast<std::size_t>(std::max(1LL, m_route.config.metadata.maxSamplesPerSend));
    const auto count = std::min(most, m_left.size());
    m_delivery = std::make_unique<WriteDelivery>(m_route,
        WriteDelivery::Hooks{.message =
                                 [this, count](int) {
                                     m_metrics.metadataTotal.add(static_cast<double>(count));
                                     return writeMetadataMessage(std::span(m_left).first(count));
                                 },
            .answered = [this, count](const auto& answer) { answered(answer, count); },
            .nothingLeft = [] {}});
    m_delivery->begin();
}

void MetadataSender::answered(const WriteDelivery::Answer& answer, std::size_t count)
{
    const auto number = static_cast<double>(count);
    if (!answer.isFinal)
        return m_metrics.metadataRetried.add(number);
    m_metrics.metadataBytes.add(static_cast<double>(m_delivery->bytes()));
    if (!answer.error.empty()) {
        m_metrics.metadataFailed.add(number);
        m_route.log("error", "non-recoverable error while sending metadata",
            {{"count", static_cast<std::int64_t>(count)}, {"err", answer.error}});
    }
    m_left.erase(m_left.begin(), m_left.begin() + static_cast<std::ptrdiff_t>(count));
    // Deferred, because sendNextBatch() destroys the delivery that is calling us.
    m_next = afterWithoutCause(m_route.services.host, Duration::zero(), [this] { sendPart(); });
}

} // namespace halab::prometheus
