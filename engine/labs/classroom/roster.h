#pragma once

// Tracks the students of a class and their progress. The owner passes in the time, so that tests can simulate a lesson
// instantly. The window saves a copy until the class is closed (see saved_class.h).

#include "base/time.h"
#include "classroom/audience.h"
#include "classroom/messages.h"

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::classroom {

struct SavedClass;

/// One entry in a student's activity log.
struct SeatActivity {
    enum class Kind {
        Joined,
        Disconnected,
        Reconnected,
        StepReached,
        AnsweredRight,
        AnsweredWrong,
        HintTaken,
        CheckFailed,
        ExerciseDone,
        HintSent
    };

    Time at = zeroTime;
    Kind kind = Kind::Joined;
    int step = -1;
    /// `question` is the ID of the answered question, and `value` is the student's answer. For Kind::HintSent, `value`
    /// is the hint's text.
    std::string question = {}, value = {};
    std::string lab = {}; ///< the ID of the lab that `step` belongs to

    bool operator==(const SeatActivity&) const = default;
};

/// A student's best progress in one exercise, and the period in which they worked on it.
struct ExerciseResult {
    StudentProgress progress;
    Time begunAt = zeroTime, workedUntil = zeroTime;
};

/// One student in the class.
struct Seat {
    int number = 0;
    std::string name; ///< display name; limited in length and unique in the class
    std::string enteredName = {}; ///< The name as the student entered it, before it was made unique in the class.
    StudentProgress progress;
    Time joinedAt = zeroTime, lastContactAt = zeroTime;
    Time lastProgressAt = zeroTime; ///< When the student last made progress, or was last waiting for a check to finish.
    Time doneAt = zeroTime;
    bool isConnected = true;
    bool hasLeft = false; ///< the student left on purpose
    bool isFrozen = false;
    std::map<std::string, int> hintsSent; ///< Number of hints that the teacher sent to this student, by lab ID.
    std::deque<SeatActivity> activityLog; ///< The student's recent activity, oldest entry first.
    /// The student's best result in each exercise, by lab ID, so that switching or restarting an exercise loses
    /// nothing.
    std::map<std::string, ExerciseResult> results;
    Time taskAssignedAt = zeroTime;
    TaskBlocker taskBlocker = TaskBlocker::None;

    /// Returns the student's progress in the exercise `lab`, or nullptr if the student never began it. If there are
    /// several attempts, the order of preference is:
    /// 1. A completed attempt.
    /// 2. The current attempt, once its lab has started.
    /// 3. The best earlier attempt.
    const StudentProgress* effectiveProgressIn(const std::string& lab) const;
    /// Returns this student's answer to `question` in the exercise `lab`, or nullptr if there is none.
    const StudentAnswer* answerTo(const std::string& lab, const std::string& question) const;
    /// Returns how long the student has made no progress, or zero if the student does not count as stuck.
    Duration stuckFor(Time now) const;
    Duration timeTaken(Time now) const; ///< time spent on the open exercise, up to its completion
};

class Roster {
public:
    static constexpr std::size_t seatsMax = 120, activitiesMax = 50, resultsPerSeatMax = 60;
    /// A student counts as stuck after this long without progress, such as a passed check or a new step. Time spent
    /// waiting for a check does not count.
    static constexpr std::chrono::minutes stuckAfter{3};
    /// A student counts as disconnected after this long without a progress report. Clients report every second.
    static constexpr std::chrono::seconds disconnectTimeout{6};
    /// Another window may take over a student's session only after the current window has sent nothing for this long.
    static constexpr std::chrono::seconds takeoverTimeout{4};

    /// Creates an empty roster for a class that works on `task`. `makeTicket` generates each student's session token,
    /// and must return unguessable strings.
    explicit Roster(ClassTask task, std::function<std::string()> makeTicket);

    // The students' side.
    /// Adds a student to the class. If the request is a repeat or has a known session token (ticket), the student keeps
    /// their existing record, possibly with a corrected name. Errors:
    /// - Limit: the class is full.
    /// - Timeout: the student's previous window may still be active. The client should retry.
    /// - Unsupported: the student's previous window is known to be active.
    Result<JoinResponse> join(const JoinRequest& request, Time now);
    /// Records a student's progress report and returns the teacher's pending commands. Errors:
    /// - NotFound: the ticket (session token) is unknown.
    /// - Canceled: the teacher has removed the student from the class.
    /// - Unsupported: another window is using the student's session.
    Result<ReportResponse> report(const StudentReport& report, Time now);
    void leave(const std::string& ticket, Time now, const std::string& clientId);
    bool isSeated(const std::string& ticket) const { return m_sessionsByTicket.contains(ticket); }

    // The teacher's side. Unknown seat numbers are ignored.
    void send(const std::vector<int>& seats, TeacherCommand command);
    void freeze(const std::vector<int>& seats, bool isFrozen);
    void freezeAll(bool isFrozen); ///< Pauses or resumes the labs of all students, including students who join later.
    /// Sets the task for students who join later, and sends it to all current ones.
    void setTask(const ClassTask& task);
    const ClassTask& task() const { return m_task; }
    /// Sets the course name that students receive when they join. Does not affect students who have already joined.
    void setCourseName(const std::string& course) { m_task.course = course; }
    /// Removes the student with the roster number `seat` from the class. The student's client is told at its next
    /// progress report, and may join again.
    void remove(int seat);

    /// Selects, by seat number, the one student whose lab the teacher watches. Passing 0 stops watching. Discards the
    /// previous preview.
    void watch(int seat);
    int watchedSeat() const { return m_watchedSeat; }
    /// Returns the preview of the watched student's lab, or std::nullopt until the first preview arrives.
    const std::optional<LabPreview>& labPreview() const { return m_labPreview; }

    Audience& audience() { return m_audience; }
    const Audience& audience() const { return m_audience; }
    /// Shows `screen` to the audience. Until they vote, students count with the first answer from their own labs.
    void showToAudience(AudienceScreen screen);

    /// Marks a student as disconnected if their client has been silent for disconnectTimeout. Returns true if any
    /// student was marked.
    bool markAbsentSeats(Time now);

    const std::map<int, Seat>& seats() const { return m_seats; }
    /// Returns the authentication token of the student with the number `seat`, or an empty string if there is no such
    /// student.
    std::string ticketOf(int seat) const;
    std::uint64_t lastCommandNumber() const { return m_lastCommandNumber; }
    /// Restores a saved class (see saved_class.h). Call it before anyone joins. Each restored student counts as
    /// disconnected until they return.
    void restore(const SavedClass& saved);
    std::vector<int> seatNumbers() const;
    /// Returns a counter that increases whenever the roster has something new to display.
    std::uint64_t revision() const { return m_revision + m_audience.revision(); }
    /// Returns a counter that increases whenever the teacher's preview of a student's lab may have changed.
    std::uint64_t previewRevision() const { return m_previewRevision; }

private:
    /// The connection state of one student. The student's client identifies the session with a token (ticket).
    struct SeatSession {
        int seat = 0;
        /// The teacher's commands that the student's client has not acknowledged yet.
        std::deque<TeacherCommand> pendingCommands;
        /// Client IDs. `holder` is the window that is connected as this student. `claimant` is another window that is
        /// trying to take over.
        std::string holder = {}, claimant = {};
        Time claimedAt = zeroTime;

        bool isHeldByOtherThan(const std::string& clientId) const { return !holder.empty() && holder != clientId; }
    };

    Status claimSeat(SeatSession& session, const std::string& clientId, Time now);
    static void storeBestResult(Seat& seat, Time now);
    std::string uniqueName(const std::string& wanted, int seat) const;
    void rename(Seat& seat, const std::string& enteredName);
    /// Appends `logEntry` to the activity log of the student `seat`. Drops the oldest entry if the log is full.
    void appendLogEntry(Seat& seat, SeatActivity logEntry);
    void logProgressChanges(Seat& seat, const StudentProgress& current, Time at);

    ClassTask m_task;
    std::function<std::string()> m_makeTicket;
    std::map<int, Seat> m_seats;
    Audience m_audience;
    std::map<std::string, SeatSession> m_sessionsByTicket;
    /// The session tokens (tickets) of students who were removed from the class.
    std::set<std::string> m_revokedTickets;
    /// The ticket (session token) issued to each client, keyed by client ID. It makes repeated join requests
    /// idempotent.
    std::map<std::string, std::string> m_ticketsByClientId;
    std::optional<LabPreview> m_labPreview; ///< The latest preview from the student whom the teacher is watching.
    std::uint64_t m_lastCommandNumber = 0, m_revision = 0, m_previewRevision = 0;
    int m_watchedSeat = 0;
    int m_lastSeatNumber = 0;
    /// The time of the latest poll. It also serves as the timestamp of the teacher's actions.
    Time m_lastPollAt = zeroTime;
    /// True if the teacher has frozen the labs of the whole class. Students who join later then start frozen too.
    bool m_isFrozen = false;
};

} // namespace halab::classroom
