#pragma once

// Brings the lab of a task from the class, piece by piece. It goes on after a lost connection, until it is dropped.

#include "classroom/line.h"
#include "classroom/messages.h"

#include <functional>
#include <string>

namespace halab::classroom {

class LabFetch {
public:
    static constexpr std::chrono::seconds againAfter{1};
    /// Exactly the bytes that the task names by size and digest. Called once and later; it may drop the fetch.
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
