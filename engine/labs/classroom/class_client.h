#pragma once

// The student's side of a class: joins it, reports progress and receives the teacher's commands. It runs on the thread
// of its transport and must not outlive the transport's owner.
//
// A lost connection is retried indefinitely, and the ticket restores the same seat.

#include "classroom/class_transport.h"
#include "classroom/lab_download.h"
#include "classroom/messages.h"

#include <deque>
#include <functional>
#include <memory>
#include <string>

namespace halab::classroom {

class ClassClient {
public:
    /// Reports are sent every reportInterval as a keep-alive. Changed progress is reported sooner, but at least
    /// reportIntervalMin after the previous report.
    static constexpr std::chrono::milliseconds reportInterval{1000}, reportIntervalMin{250};
    /// The longest delay between connection attempts. It is short so that all students reconnect within two seconds.
    static constexpr std::chrono::seconds retryDelayMax{1};
    static constexpr std::size_t queuedProgressMax = 60;

    struct Callbacks {
        /// Called after joining the class, and again after each rejoin, for example if the class was restarted.
        std::function<void(const JoinResponse&)> onJoined;
        std::function<void(const TeacherCommand&)> onCommand;
        /// Called when the teacher freezes or unfreezes this student's lab.
        std::function<void(bool)> onFrozenChanged;
        /// Called with the reason when the connection to the class server is lost. The client keeps retrying.
        std::function<void(const std::string&)> onConnectionLost;
        std::function<void()> onReconnected;
        /// Called with the reason when the connection to the class ends for good. The client stops retrying.
        std::function<void(const std::string&)> onEnded;
        std::function<void(bool)> onWatchedChanged = {}; ///< called when the teacher starts or stops watching this lab
        /// Returns the lab's current state, to be sent to the teacher. Called only while the teacher is watching this
        /// lab.
        std::function<LabPreview()> captureLabPreview = {};
        /// Called when another window has taken over this student's session. The client stops retrying.
        std::function<void()> onDisplaced = {};
        /// Called when the presentation's question, or this student's counted answer, changes.
        std::function<void(const Ballot&)> onBallotChanged = {};
    };

    ClassClient(ClassTransport transport, JoinRequest joinRequest, Callbacks callbacks);
    ClassClient(const ClassClient&) = delete;
    ClassClient& operator=(const ClassClient&) = delete;

    /// Sets the student's progress, to be reported to the class server. When the student leaves an exercise, the server
    /// may not have acknowledged that exercise's final progress yet. The final progress is then queued and sent first.
    /// The queue holds at most queuedProgressMax entries.
    void setProgress(const StudentProgress& progress);
    void setTaskBlocker(TaskBlocker blocker) { m_taskBlocker = blocker; }
    /// Sends `vote` with each report until the class has received it.
    void vote(const Vote& vote);
    /// Changes the student's name without leaving the class, and calls `onJoined` again.
    void rename(const std::string& name);
    /// Downloads the lab that the teacher assigned in `task`, cancelling any download in progress. If the callback
    /// `done` is empty, no new download starts.
    void downloadLab(const ClassTask& task, LabDownload::DoneCallback done);
    /// Notifies the class that the student is leaving. Calls `done` once, even if the server does not respond.
    void leave(std::function<void()> done);

private:
    void sendJoinRequest();
    void sendReport();
    void post(
        const char* path, std::string body, void (ClassClient::*onResponse)(const Result<ClassTransport::Response>&));
    void onJoinResponse(const Result<ClassTransport::Response>& response);
    void onReportResponse(const Result<ClassTransport::Response>& response);
    void applyReply(const ReportResponse& reply);
    void scheduleRetry(const std::string& reason);
    void notifyDisplaced() const;
    void setWatched(bool on);
    void scheduleReport(Duration delay);
    void reportSoon();

    ClassTransport m_transport;
    JoinRequest m_joinRequest;
    Callbacks m_callbacks;
    Call m_pendingRequest;
    Timer m_nextRequestTimer;
    std::unique_ptr<LabDownload> m_labDownload;
    StudentProgress m_progress;
    StudentProgress m_sentProgress, m_acknowledgedProgress;
    /// The student's final progress in earlier exercises, waiting to be reported to the teacher. It is sent before
    /// m_progress.
    std::deque<StudentProgress> m_queuedProgress;
    Vote m_vote, m_sentVote;
    Ballot m_ballot;
    TaskBlocker m_taskBlocker = TaskBlocker::None;
    std::uint64_t m_lastCommandNumber = 0;
    Duration m_reportedAt{}, m_retryDelay = reportIntervalMin;
    bool m_hasUnreportedProgress = false;
    bool m_isJoining = true;
    bool m_isSeated = false, m_isConnectionLost = false, m_isFrozen = false, m_isWatched = false, m_hasLeft = false;
};

} // namespace halab::classroom
