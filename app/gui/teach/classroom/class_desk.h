#pragma once

// The teacher's class as the window has it: the server, and the exercise that the class works on. Reports come on the
// window's thread: one a second from each student, and a few more while they work.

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

class ClassDesk : public QObject {
    Q_OBJECT

public:
    explicit ClassDesk(QObject* parent = nullptr);
    ~ClassDesk() override;

    void setCourse(const QList<LabInfo>& labs) { m_lessons.setCourse(labs); }

    /// `labFolder` holds the task's exercise, and `parcel` is what students get of it (lab_parcel.h). Error: in the
    /// system's words.
    Status open(const SocketAddress& address, const classroom::Task& task, const std::string& labFolder,
        const std::string& parcel = {});
    void close();
    /// The whole class goes on to another exercise; its results so far stay.
    void goOn(const classroom::Task& task, const std::string& labFolder, const std::string& parcel = {});
    /// Compares the teacher's own lab with what the class has sent.
    void lookAtLab();
    bool hasLabChanged() const { return m_hasLabChanged; }
    void findPage(); ///< again
    /// Seats and results of a class that has ended by mistake; before anybody has joined this one.
    void goOnWith(const classroom::KeptClass& before);

    const DayPlan& plan() const { return m_plan; } ///< with what the class does now, also where nobody has made one
    void setPlan(const DayPlan& plan); ///< and keeps it
    /// By plan; the exercise stays open.
    void beginBreak();
    bool isOpen() const { return m_room != nullptr; }

    classroom::Roster& roster() { return m_room->roster(); } ///< only while it is open
    const classroom::Roster& roster() const { return m_room->roster(); }
    Time now() const { return m_room->now(); }
    const Lesson& lesson() const { return m_lesson; }
    const Lessons& lessons() const { return m_lessons; }
    SocketAddress address() const { return m_room->address(); }
    /// What students open in a browser; empty where this installation has no page for them.
    QString url() const;
    /// There is something that was not written into a file.
    bool isUnsaved() const;
    /// A workbook, or the older table of commas where the name ends with .csv.
    Status save(const QString& path);
    /// A certificate for each student and the report of the class, as PDF files in a folder.
    Status savePapers(const QString& folder);

Q_SIGNALS:
    /// Four times a second at most, and once a second for the clocks.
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
    /// Returns the task as students get it.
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
    std::uint64_t m_shown = 0, m_seen = 0, m_saved = 0, m_copied = 0;
    int m_quiet = 0; ///< looks without news
    bool m_hasLabChanged = false;
};

/// This machine's addresses in its networks, those of the network that leads elsewhere first.
QList<InterfaceAddress> addressesForOthers();

} // namespace halab::app
