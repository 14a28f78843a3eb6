#include "classroom/lab_download.h"

#include "base/hash.h"

#include <utility>

namespace halab::classroom {

LabDownload::LabDownload(ClassTransport transport, std::string ticket, ClassTask task, DoneCallback done)
    : m_transport(std::move(transport))
    , m_ticket(std::move(ticket))
    , m_task(std::move(task))
    , m_onDone(std::move(done))
{
    m_nextRequestTimer = m_transport.clock.after(Duration::zero(), [this] { requestNextChunk(); });
}

void LabDownload::requestNextChunk()
{
    if (m_task.labSizeBytes > labBytesMax)
        return finish(fail(
            ErrorKind::Limit, "the exercise is too large (limit: " + std::to_string(labBytesMax >> 20U) + " MiB)"));
    const LabChunkRequest request{.ticket = m_ticket, .labDigest = m_task.labDigest, .offset = m_receivedBytes.size()};
    m_pendingRequest =
        m_transport.post(labPath, toJson(request), [this](const Result<ClassTransport::Response>& response) {
            const auto call = std::move(m_pendingRequest); // keeps the finished call alive until this callback returns
            onChunkResponse(response);
        });
}

void LabDownload::onChunkResponse(const Result<ClassTransport::Response>& response)
{
    if (!response || response->status == 429 || response->status >= 500) {
        m_nextRequestTimer = m_transport.clock.after(retryDelay, [this] { requestNextChunk(); });
        return;
    }
    if (response->status != 200)
        return finish(fail(ErrorKind::NotFound, truncateToLine(response->body, textBytesMax)));
    m_receivedBytes += response->body;
    if (response->body.size() == bodyBytesMax && m_receivedBytes.size() < m_task.labSizeBytes)
        return requestNextChunk();
    if (m_receivedBytes.size() != m_task.labSizeBytes || sha256Hex(m_receivedBytes) != m_task.labDigest)
        return finish(fail(ErrorKind::InvalidInput, "the exercise was damaged on its way"));
    finish(std::move(m_receivedBytes));
}

void LabDownload::finish(const Result<std::string>& result) { std::exchange(m_onDone, nullptr)(result); }

} // namespace halab::classroom
