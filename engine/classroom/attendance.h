#pragma once

// The student's side of a class: joins it, reports progress and receives the teacher's commands. It runs on the thread
// of its transport and must not outlive the transport's owner.
//
// A lost connection is retried indefinitely, and the ticket restores the same seat.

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
    /// Reports are sent periodically as a keep-alive. A change is reported sooner, but not before the minimum interval.
    static constexpr std::chrono::milliseconds reportEvery{1000}, reportSoon{250};
    static constexpr std::chrono::seconds retryMost{1}; ///< so that all students reconnect within two seconds
    static constexpr std::size_t untoldMax = 60;

    struct Events {
        /// called again after rejoining, for example if the class was restarted
        std::function<void(const Welcome&)> joined;
        std::function<void(const Order&)> ordered;
        /// Called when the teacher freezes or unfreezes this student's lab.
        std::function<void(bool)> frozen;
        std::function<void(const std::string&)> lost; ///< receives the reason; the client keeps retrying
        std::function<void()> back;
        std::function<void(const std::string&)> ended; ///< receives the reason; the client stops retrying
        std::function<void(bool)> watched = {}; ///< called when the teacher starts or stops watching this lab
        std::function<Picture()> picture = {}; ///< called only while the teacher is watching
        std::function<void()> displaced = {}; ///< another window has taken the seat; the client stops retrying
    };

    Attendance(Line line, Joining joining, Events events);
    Attendance(const Attendance&) = delete;
    Attendance& operator=(const Attendance&) = delete;

    /// Updates the progress to report. If the student leaves an exercise before its last state was acknowledged, that
    /// state is queued and still delivered.
    void tell(const Progress& progress);
    void tell(Hindrance hindrance) { m_hindrance = hindrance; }
    void rename(const std::string& name); ///< keeps the seat and calls `onJoined` again
    /// Downloads the task's lab, cancelling any download in progress. With an empty `done`, it only cancels.
    void fetch(const Task& task, LabFetch::Done done);
    /// Notifies the class that the student is leaving. Calls `done` once, even if the server does not respond.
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
    Progress m_sent, m_heard;
    std::deque<Progress> m_untold; ///< final states of earlier exercises, reported before m_progress
    Hindrance m_hindrance = Hindrance::None;
    std::uint64_t m_seen = 0;
    Duration m_reportedAt{}, m_wait = reportSoon;
    bool m_isNew = false;
    bool m_isJoining = true;
    bool m_isSeated = false, m_isLost = false, m_isFrozen = false, m_isWatched = false, m_hasLeft = false;
};

} // namespace halab::classroom
