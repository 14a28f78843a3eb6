#pragma once

// Downloads the lab of a task from the class in chunks. A lost connection is retried until the LabDownload is
// destroyed.

#include "classroom/class_transport.h"
#include "classroom/messages.h"

#include <functional>
#include <string>

namespace halab::classroom {

class LabDownload {
public:
    static constexpr std::chrono::seconds retryDelay{1};
    /// Receives the lab, verified against the task's size and digest. Called once, asynchronously. It may destroy the
    /// LabDownload.
    using DoneCallback = std::function<void(const Result<std::string>&)>;

    LabDownload(ClassTransport transport, std::string ticket, ClassTask task, DoneCallback done);
    LabDownload(const LabDownload&) = delete;
    LabDownload& operator=(const LabDownload&) = delete;

private:
    void requestNextChunk();
    void onChunkResponse(const Result<ClassTransport::Response>& response);
    void finish(const Result<std::string>& result);

    ClassTransport m_transport;
    std::string m_ticket;
    ClassTask m_task;
    DoneCallback m_onDone;
    std::string m_receivedBytes;
    Call m_pendingRequest;
    Timer m_nextRequestTimer;
};

} // namespace halab::classroom
