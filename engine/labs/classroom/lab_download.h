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
    /// Callback that receives the downloaded lab or an error. The lab has been verified against the size and digest in
    /// the ClassTask. The callback is called once, asynchronously, and may destroy the LabDownload.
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
