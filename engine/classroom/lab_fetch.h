#pragma once

// Downloads the lab of a task from the class in chunks. Retries after a lost connection until it is destroyed.

#include "classroom/line.h"
#include "classroom/messages.h"

#include <functional>
#include <string>

namespace halab::classroom {

class LabFetch {
public:
    static constexpr std::chrono::seconds againAfter{1};
    /// Receives the lab, verified against the task's size and digest. Called once, asynchronously. It may destroy the
    /// LabDownload.
    using Done = std::function<void(const Result<std::string>&)>;

    LabFetch(Line line, std::string ticket, Task task, Done done);
    LabFetch(const LabFetch&) = delete;
    LabFetch& operator=(const LabFetch&) = delete;

private:
    void ask();
    void take(const Result<Line::Answer>& answer);
    void finish(const Result<std::string>& result);

    Line m_line;
    std::string m_ticket;
    Task m_task;
    Done m_done;
    std::string m_bytes;
    Call m_call;
    Timer m_timer;
};

} // namespace halab::classroom
