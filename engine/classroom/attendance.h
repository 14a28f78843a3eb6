#pragma once

// A student's end: joins a class, tells how far one is, and brings what the teacher sends. It lives on the thread of
// its line, and must not outlive what that belongs to.
//
// A lost connection is tried again for as long as it takes; the ticket leads back to the same seat.

#include "classroom/lab_fetch.h"
#include "classroom/line.h"
#include "classroom/messages.h"

#include <deque>
#include <functional>
#include <memory>
#include <string>

namespace halab::classroom {

class Attendance {
public:
    /// Signs of life, and what is new at once, but not more often than this.
    static constexpr std::chrono::milliseconds reportEvery{1000}, reportSoon{250};
    static constexpr std::chrono::seconds retryMost{1}; ///< a class that is back has everybody within two
    static constexpr std::size_t untoldMax = 60;

    struct Events {
        std::function<void(const Welcome&)> joined; ///< also again, after the class has begun anew
        std::function<void(const Order&)> ordered;
        std::function<void(bool)> frozen;
        std::function<void(const std::string&)> lost; ///< the connection, and why; it is tried again
        std::function<void()> back;
        std::function<void(const std::string&)> ended; ///< no more is tried, and why
        std::function<void(bool)> watched = {}; ///< the teacher looks at the lab, or does not any more
        std::function<Picture()> picture = {}; ///< what there is to see; asked for only meanwhile
        std::function<void()> displaced = {}; ///< another window has the seat; no more is tried
    };

    Attendance(Line line, Joining joining, Events events);
    Attendance(const Attendance&) = delete;
    Attendance& operator=(const Attendance&) = delete;

    /// What was reached in an exercise arrives also if the student has gone on before the class could hear of it.
    void tell(const Progress& progress);
    void tell(Hindrance hindrance) { m_hindrance = hindrance; }
    void rename(const std::string& name); ///< the same seat; `joined` comes again
    /// The lab of a task, instead of one that is still on its way. Without `done`: none.
    void fetch(const Task& task, LabFetch::Done done);
    /// Says goodbye; `done` is called once, also where nobody answers.
    void leave(std::function<void()> done);

private:
    void join();
    void report();
    void post(const char* path, std::string body, void (Attendance::*taken)(const Result<Line::Answer>&));
    void takeJoined(const Result<Line::Answer>& answer);
    void takeReported(const Result<Line::Answer>& answer);
    void take(const Reply& reply);
    void retry(const std::string& why);
    void displace() const;
    void setWatched(bool on);
    void reportAfter(Duration delay);

    Line m_line;
    Joining m_joining;
    Events m_events;
    Call m_call;
    Timer m_timer;
    std::unique_ptr<LabFetch> m_fetch;
    Progress m_progress;
    Progress m_sent, m_heard; ///< in the last report, and in the last one that was answered
    std::deque<Progress> m_untold; ///< goes before m_progress
    Hindrance m_hindrance = Hindrance::None;
    std::uint64_t m_seen = 0;
    Duration m_reportedAt{}, m_wait = reportSoon;
    bool m_isNew = false; ///< there is something that was not told yet
    bool m_isJoining = true;
    bool m_isSeated = false, m_isLost = false, m_isFrozen = false, m_isWatched = false, m_hasLeft = false;
};

} // namespace halab::classroom
