#pragma once

// The student's side of a class. It reports the open lab's progress to the teacher and executes the teacher's commands.
// The seat is saved (see SavedSeat), so that the student can rejoin after closing the program by mistake. The handling
// of exercises is in student_session_task.cpp.

#include "classroom/class_client.h"
#include "exercise/guide_view.h"
#include "gui/teach/classroom/seats/saved_seat.h"
#include "host/world.h"

#include <QObject>
#include <QString>

#include <functional>
#include <memory>
#include <vector>

namespace halab::app {

class LabController;
class LabList;
struct LabInfo;

class StudentSession : public QObject {
    Q_OBJECT

public:
    StudentSession(LabController& controller, LabList& labs, QObject* parent = nullptr);
    /// Joins the class at `server`. A name that has joined from this machine before gets its old seat (its entry in the
    /// class roster). A new name gets a new seat. If the student is already in this class, only changes the name.
    void join(const Endpoint& server, const QString& name);
    /// Rejoins with the saved address and name. With `keepsOpenLab`, stays in the exercise that is open, as after a
    /// reload.
    void rejoin(bool keepsOpenLab = false);
    void leave();
    void vote(const classroom::Vote& vote); ///< Answers the question of the teacher's demo.
    /// Tries again to open the class's current exercise.
    void openTask();

    bool isInClass() const { return m_connection != nullptr; }
    /// Returns true if the teacher has paused this student's lab.
    bool isFrozen() const { return m_isFrozen; }
    bool isWatched() const { return m_isWatched; } ///< Returns true if the teacher is viewing this student's lab.
    /// Returns true if this window has lost its place in the class, because another window or tab uses the same seat.
    bool isDisplaced() const { return m_isDisplaced; }
    bool canOpenTask() const; ///< Returns true if the class's exercise is not open and openTask() may succeed.
    /// Returns the saved record of this window's class membership. Outside a class, returns the record that rejoin()
    /// would use.
    SavedSeat savedSeat() const { return isInClass() || m_isDisplaced ? m_savedSeat : SavedSeat::load(); }
    /// Returns the name by which the class server knows the student's current exercise. The exercise is either open or
    /// about to be opened.
    const std::string& exercise() const;
    QString seatText() const; ///< Returns a label such as "Seat 9, Anna".
    /// Returns the status to show to the student, such as being watched, paused or disconnected. May be empty.
    QString notice() const;

Q_SIGNALS:
    void changed();
    /// Emitted when the question of the teacher's demo or the counted vote changes. `ballot` is empty between
    /// questions.
    void ballotChanged(const halab::classroom::Ballot& ballot);
    /// Emitted when the teacher sends a hint or an explanation.
    void teacherMessageReceived(const QString& text);
    /// Asks the window to open a lab from the lab list. If `run` has finished steps, the lab resumes after them;
    /// otherwise it starts at `step`. `incident` is 0 unless the class has one.
    void openTaskRequested(
        const QString& lab, const QString& timing, int step, const halab::lab::SavedRun& run, quint64 incident);
    /// The files of the open lab are about to be replaced by another version.
    void aboutToReplaceLab();
    /// Emitted when the student is removed or the class ends, but not after leave().
    void ended(const QString& reason);

private:
    /// Why the class's assigned exercise is being opened: an explicit command asked for it, the student joined, or the
    /// student rejoined after a page reload.
    enum class OpenReason { Command, Join, Rejoin };

    classroom::ClassClient::Callbacks makeCallbacks();
    /// Runs `action` from the event loop, unless the student has left this class by then.
    void postIfStillJoined(std::function<void()> action);
    /// Called when the class has accepted the student. Saves the ticket needed to rejoin, reports the student's
    /// progress and opens the assigned exercise.
    void welcome(const classroom::JoinResponse& welcome);
    /// Returns the lab state for a teacher who is watching. It has no nodes if no lab is open.
    classroom::LabPreview makeLabPreview() const;
    void freeze(bool on);
    void enforceFreeze();
    void end(const QString& reason);
    void closeConnection();

    /// Makes `task` the current one and opens its lab, downloading it first if needed.
    void acceptTask(const classroom::ClassTask& task, OpenReason cause);
    void onLabDownloaded(const Result<std::string>& bytes, OpenReason cause);
    void open(const LabInfo& lab, OpenReason cause, bool isReplaced);
    /// Records why the exercise is not open and reports that to the teacher.
    void setBlocker(classroom::TaskBlocker blocker, const QString& reason = {});
    void onLabChanged(const lab::GuideView& guide);
    void reportProgress(const lab::GuideView& guide);
    /// Returns true if the open run has points that another student earned on this machine.
    bool isOtherStudentsRun(const lab::GuideView& guide) const;
    void saveWork(const lab::GuideView& guide);

    LabController& m_controller;
    LabList& m_labs;
    /// The connection to the class, together with the host that must outlive it.
    struct Connection {
        std::unique_ptr<MachineHost> machine;
        std::unique_ptr<classroom::ClassClient> attendance;
    };

    std::unique_ptr<Connection> m_connection;
    /// Former connections to the class server. They are kept alive briefly, so that their request to leave the class
    /// can be sent.
    std::vector<std::unique_ptr<Connection>> m_closingConnections;
    SavedSeat m_savedSeat;
    classroom::ClassTask m_task;
    /// Why the class's exercise is not open, or TaskBlocker::None.
    classroom::TaskBlocker m_blocker = classroom::TaskBlocker::None;
    QString m_blockerMessage;
    classroom::StudentProgress m_progress; ///< The progress last reported to the class.
    std::uint64_t m_openIncident = 0; ///< The number of the open lab's incident, or 0.
    std::string m_openLabName; ///< The name under which the open lab is reported to the class.
    /// The folder of the open lab, for which m_openLabName was determined. Cleared whenever a lab is opened, so that
    /// the name is determined again.
    std::string m_openFolder;
    /// The number that identifies this student in the class. 0 until the class has assigned a number.
    int m_seatNumber = 0;
    int m_joinGeneration = 0; ///< Incremented on each join, so that callbacks from earlier connections can be ignored.
    bool m_isFrozen = false, m_wasPausedBeforeFreeze = false, m_isWatched = false;
    bool m_isConnectionLost = false, m_isDisplaced = false, m_keepsOpenLab = false;
    bool m_isOtherStudentsRun = false; ///< True if the open lab's run includes points that a different student earned.
};

} // namespace halab::app
