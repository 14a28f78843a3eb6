#pragma once

// The teacher's side of a class in the GUI: the class server and the current exercise. Student reports arrive on the
// GUI thread, one per second from each student and a few more while they work.

#include "classroom/classroom.h"
#include "gui/teach/classroom/lesson_cache.h"
#include "gui/teach/classroom/plan/day_plan.h"
#include "host/world.h"

#include <QElapsedTimer>
#include <QLockFile>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>

namespace halab::app {

/// Hosts a class: runs its server and manages its exercise, day plan and results.
class ClassHost : public QObject {
    Q_OBJECT

public:
    explicit ClassHost(QObject* parent = nullptr);
    ~ClassHost() override;

    void setCourse(const QList<LabInfo>& labs) { m_lessons.setCourse(labs); }

    /// Starts the class server at `address`. `labFolder` holds the task's exercise, and `bundle` is the packed lab that
    /// students download. Returns the operating system's error on failure.
    Status open(const SocketAddress& address, const classroom::ClassTask& task, const std::string& labFolder,
        const std::string& bundle = {});
    void close();
    /// Switches the whole class to another exercise. Earlier results are kept.
    void switchExercise(const classroom::ClassTask& task, const std::string& labFolder, const std::string& bundle = {});
    /// Checks whether the teacher's own lab differs from the version sent to the class, and updates hasLabChanged().
    void checkLabChanged();
    bool hasLabChanged() const { return m_hasLabChanged; }
    void locateWebBuild(); ///< Searches again for the web build of HA Lab that is served to students.
    /// Serves the web build in `folder`, or none if that is empty.
    void setWebAppFolder(const std::string& folder) { m_classroom->setWebAppFolder(folder); }
    /// Restores the roster and results of an interrupted class. Call it before any student has joined.
    void restore(const classroom::SavedClass& interrupted);

    /// Returns the day's plan. It includes the current activity even if the teacher made no plan.
    const DayPlan& plan() const { return m_plan; }
    void setPlan(const DayPlan& plan); ///< Sets the plan and saves it.
    /// Starts the break that is next in the plan. The exercise stays open.
    void beginBreak();
    bool isOpen() const { return m_classroom != nullptr; }

    /// Returns the roster of the class's students. Call it only if isOpen() is true.
    classroom::Roster& roster() { return m_classroom->roster(); }
    const classroom::Roster& roster() const { return m_classroom->roster(); }
    Time now() const { return m_classroom->now(); }
    const Lesson& lesson() const { return m_lesson; }
    const LessonCache& lessons() const { return m_lessons; }
    SocketAddress address() const { return m_classroom->address(); }
    /// Returns the URL that students open in a browser. It leads to the web app, or without one to the voting page.
    QString url() const;
    QString voteUrl() const; ///< Returns the shortest URL of the voting page.
    bool servesWebApp() const { return m_classroom->servesWebApp(); }
    bool hasUnsavedResults() const;
    /// Saves the results as an Excel workbook, or as CSV if `path` ends in .csv.
    Status save(const QString& path);
    /// Saves each student's certificate and the class report as PDF files in `folder`.
    Status saveClassDocuments(const QString& folder);

Q_SIGNALS:
    /// Emitted at most four times a second when the roster changes, and otherwise once a second to update the clocks.
    void changed();
    void opened();
    void lessonChanged();
    void planChanged();
    void closed();
    /// Emitted when saving the recovery copy of the class starts to fail.
    void backupFailed(const halab::Error& error);

private:
    void poll();
    void saveBackupIfDue();
    /// Starts an exercise for the class: loads it, and records its start in the day's schedule. Returns `task` in the
    /// form that is sent to the students.
    classroom::ClassTask beginTask(
        const classroom::ClassTask& task, const std::string& labFolder, const std::string& bundle);

    std::unique_ptr<MachineHost> m_machine;
    std::unique_ptr<classroom::Classroom> m_classroom;
    std::unique_ptr<QLockFile> m_backupLock;
    Lesson m_lesson;
    LessonCache m_lessons;
    DayPlan m_plan;
    QTimer m_pollTimer;
    QElapsedTimer m_sinceBackup;
    bool m_lastBackupSucceeded = true;
    /// Earlier values of the class roster's revision counters, used to detect changes:
    /// - m_notifiedChanges, m_notifiedViewUpdates: at the last poll that emitted changed().
    /// - m_savedChanges: at the last export of the results.
    /// - m_backedUpChanges: at the last backup attempt.
    std::uint64_t m_notifiedChanges = 0, m_notifiedViewUpdates = 0, m_savedChanges = 0, m_backedUpChanges = 0;
    int m_idlePolls = 0; ///< The number of consecutive polls that found the class roster unchanged.
    bool m_hasLabChanged = false;
};

/// Returns this machine's addresses, except loopback and IPv6 link-local addresses. The interface of the default route
/// comes first. Does not test whether students can reach them.
QList<InterfaceAddress> externallyReachableAddresses();

} // namespace halab::app
