#pragma once

// The teacher's side of a class in the GUI: the class server and the current exercise. Student reports arrive on the
// GUI thread, one per second from each student and a few more while they work.

#include "classroom/classroom.h"
#include "gui/teach/classroom/day_plan.h"
#include "gui/teach/classroom/lessons.h"
#include "host/world.h"

#include <QElapsedTimer>
#include <QLockFile>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>

namespace halab::app {

/// Hosts a class: runs its server and manages its exercise, day plan and results.
class ClassDesk : public QObject {
    Q_OBJECT

public:
    explicit ClassDesk(QObject* parent = nullptr);
    ~ClassDesk() override;

    void setCourse(const QList<LabInfo>& labs) { m_lessons.setCourse(labs); }

    /// Starts the class server at `address`. `labFolder` holds the task's exercise, and `bundle` is the packed lab that
    /// students download. Returns the operating system's error on failure.
    Status open(const SocketAddress& address, const classroom::Task& task, const std::string& labFolder,
        const std::string& parcel = {});
    void close();
    /// Switches the whole class to another exercise. Earlier results are kept.
    void goOn(const classroom::Task& task, const std::string& labFolder, const std::string& parcel = {});
    /// Checks whether the teacher's own lab differs from the version sent to the class, and updates hasLabChanged().
    void lookAtLab();
    bool hasLabChanged() const { return m_hasLabChanged; }
    void findPage(); ///< Searches again for the web build of HA Lab that is served to students.
    /// Restores the seats and results of an interrupted class. Call it before anyone has joined.
    void goOnWith(const classroom::KeptClass& before);

    /// Returns the day's plan. It includes the current activity even if the teacher made no plan.
    const DayPlan& plan() const { return m_plan; }
    void setPlan(const DayPlan& plan); ///< Sets the plan and saves it.
    /// Starts the break that is next in the plan. The exercise stays open.
    void beginBreak();
    bool isOpen() const { return m_room != nullptr; }

    classroom::Roster& roster() { return m_room->roster(); } ///< Requires isOpen().
    const classroom::Roster& roster() const { return m_room->roster(); }
    Time now() const { return m_room->now(); }
    const Lesson& lesson() const { return m_lesson; }
    const Lessons& lessons() const { return m_lessons; }
    SocketAddress address() const { return m_room->address(); }
    /// Returns the URL that students open in a browser, or an empty string if this installation has no web build.
    QString url() const;
    bool isUnsaved() const;
    /// Saves the results as an Excel workbook, or as CSV if `path` ends in .csv.
    Status save(const QString& path);
    /// Saves each student's certificate and the class report as PDF files in `folder`.
    Status savePapers(const QString& folder);

Q_SIGNALS:
    /// Emitted at most four times a second when the roster changes, and otherwise once a second to update the clocks.
    void changed();
    void opened();
    void lessonChanged();
    void planChanged();
    void closed();
    /// Emitted when saving the recovery copy of the class starts to fail.
    void copyFailed(const halab::Error& error);

private:
    void look();
    void keepCopy();
    /// Loads the exercise, records its start in the plan, and returns the task as it is sent to students.
    classroom::Task begin(const classroom::Task& task, const std::string& labFolder, const std::string& parcel);

    std::unique_ptr<MachineHost> m_machine;
    std::unique_ptr<classroom::Classroom> m_room;
    std::unique_ptr<QLockFile> m_copyHeld;
    Lesson m_lesson;
    Lessons m_lessons;
    DayPlan m_plan;
    QTimer m_look;
    QElapsedTimer m_sinceCopy;
    bool m_isCopySaved = true;
    /// The roster's change counters at the last changed() signal, export of the results and backup.
    std::uint64_t m_shown = 0, m_seen = 0, m_saved = 0, m_copied = 0;
    int m_quiet = 0; ///< Consecutive polls without a change.
    bool m_hasLabChanged = false;
};

/// Returns this machine's addresses that students can reach, starting with the interface of the default route.
QList<InterfaceAddress> addressesForOthers();

} // namespace halab::app
