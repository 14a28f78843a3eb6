#pragma once

// The teacher's side of a class in the GUI: the class server and the current exercise. Student reports arrive on the
// GUI thread, one per second from each student and a few more while they work.

#include "classroom/classroom.h"
#include "common/drafts/write_failure.h"
#include "gui/teach/classroom/class_draft.h"
#include "gui/teach/classroom/lesson_cache.h"
#include "gui/teach/classroom/plan/day_plan.h"
#include "host/world.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>

namespace halab::app {

/// Hosts a class: runs its server and manages its exercise, day plan and results. The results are kept in a draft
/// until close() is called, so they outlast this object.
class ClassHost : public QObject {
    Q_OBJECT

public:
    explicit ClassHost(QObject* parent = nullptr);

    void setCourse(const QList<LabInfo>& labs) { m_lessons.setCourse(labs); }

    /// Starts the class server at `address`. `labFolder` holds the task's exercise, and `bundle` is the packed lab that
    /// students download. Returns the operating system's error on failure.
    Status open(const SocketAddress& address, const classroom::ClassTask& task, const std::string& labFolder,
        const std::string& bundle = {});
    /// Stops the server, and deletes the results.
    void close();
    /// Switches the whole class to another exercise. Earlier results are kept.
    void switchExercise(const classroom::ClassTask& task, const std::string& labFolder, const std::string& bundle = {});
    /// Checks whether the teacher's own lab differs from the version sent to the class, and updates hasLabChanged().
    void checkLabChanged();
    bool hasLabChanged() const { return m_hasLabChanged; }
    void locateWebBuild(); ///< Searches again for the web build of HA Lab that is served to students.
    /// Serves the web build in `folder`, or none if that is empty.
    void setWebAppFolder(const std::string& folder) { m_classroom->setWebAppFolder(folder); }
    /// Restores the roster and results of an interrupted class. Its draft must have been claimed, and becomes that of
    /// this class. Call it before any student has joined.
    void restore(const InterruptedClass& interrupted);
    /// Set parts of the ClassContext that the draft stores.
    void setLabFolders(const QStringList& folders) { m_context.labFolders = folders; }
    void setTalkPosition(const QCborMap& position);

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
    /// Emitted when writing the draft of the class starts to fail.
    void draftFailed(const halab::Error& error);

private:
    void poll();
    void stopClosedServer();
    bool hasResults() const;
    void writeDraft();
    /// Starts an exercise for the class: loads it, and records its start in the day's schedule. Returns `task` in the
    /// form that is sent to the students.
    classroom::ClassTask beginTask(
        const classroom::ClassTask& task, const std::string& labFolder, const std::string& bundle);

    std::unique_ptr<MachineHost> m_machine;
    std::unique_ptr<classroom::Classroom> m_classroom;
    /// The server of a class that was just closed. It stays for a moment, to tell the phones.
    std::pair<std::unique_ptr<MachineHost>, std::unique_ptr<classroom::Classroom>> m_closedClass;
    std::shared_ptr<DraftFile> m_draft;
    ClassContext m_context, m_draftedContext;
    Lesson m_lesson;
    LessonCache m_lessons;
    DayPlan m_plan;
    QTimer m_pollTimer, m_farewellTimer;
    WriteFailureReporter m_failures;
    /// Earlier values of the class roster's revision counters, used to detect changes:
    /// - m_notifiedChanges, m_notifiedViewUpdates: at the last poll that emitted changed().
    /// - m_savedChanges: at the last export of the results.
    /// - m_draftedChanges: at the last write of the draft.
    std::uint64_t m_notifiedChanges = 0, m_notifiedViewUpdates = 0, m_savedChanges = 0, m_draftedChanges = 0;
    std::string m_savedTable; ///< The content of the file that the results were last saved to.
    int m_idlePolls = 0; ///< The number of consecutive polls that found the class roster unchanged.
    bool m_hasLabChanged = false;
};

/// Returns this machine's addresses, except loopback and IPv6 link-local addresses. The interface of the default route
/// comes first. Does not test whether students can reach them.
QList<InterfaceAddress> externallyReachableAddresses();

} // namespace halab::app
