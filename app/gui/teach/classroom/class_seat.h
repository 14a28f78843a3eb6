#pragma once

// The student's seat: tells the teacher how far the open lab is, and does what the teacher sends. It is kept
// (kept_seat.h), so that a program that was closed by mistake finds it again. class_seat_task.cpp has the exercise.

#include "classroom/attendance.h"
#include "exercise/guide_view.h"
#include "gui/teach/classroom/kept_seat.h"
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

class ClassSeat : public QObject {
    Q_OBJECT

public:
    ClassSeat(LabController& controller, LabList& labs, QObject* parent = nullptr);
    /// A name has its seat again, and another name gets another one. Who is in this class already corrects her name.
    void join(const Endpoint& place, const QString& name);
    /// The seat of before, with its place and name. `staysPut`: in the exercise that is open, as after a reload.
    void rejoin(bool staysPut = false);
    void leave();
    /// The exercise of the class once more.
    void openTask();

    bool isIn() const { return m_line != nullptr; }
    bool isFrozen() const { return m_isFrozen; }
    bool isWatched() const { return m_isWatched; } ///< the teacher looks at this lab
    bool isDisplaced() const { return m_isDisplaced; } ///< another window has the seat that this one had or wanted
    bool canOpenTask() const; ///< it was not opened, and may be at another try
    /// Of this window; outside of a class the one that rejoin() leads to.
    KeptSeat kept() const { return isIn() || m_isDisplaced ? m_kept : KeptSeat::load(); }
    const std::string& exercise() const; ///< that is open, or about to be
    QString seatText() const; ///< "Seat 9, Anna"
    /// What the student has to know now: that she is watched, paused, without a connection. May be empty.
    QString notice() const;

Q_SIGNALS:
    void changed();
    /// A hint, or an explanation for all.
    void told(const QString& text);
    /// A lab of the list, at a step; or where `run` has steps, behind these.
    void taskWanted(const QString& lab, const QString& timing, int step, const halab::lab::SavedRun& run);
    /// The files of the open lab are about to be replaced by another version.
    void replacing();
    void ended(const QString& why); ///< not by this student

private:
    /// Why a task is opened.
    enum class Cause { Order, Welcome, Return };

    classroom::Attendance::Events events();
    void later(std::function<void()> what);
    void welcome(const classroom::Welcome& welcome);
    classroom::Picture picture() const;
    void freeze(bool on);
    void keepFrozen();
    void end(const QString& why);
    void drop();

    void take(const classroom::Task& task, Cause cause);
    void receive(const Result<std::string>& bytes, Cause cause);
    void open(const LabInfo& lab, Cause cause, bool isReplaced);
    void hinder(classroom::Hindrance hindrance, const QString& why = {});
    void noteLab(const lab::GuideView& guide);
    void tellProgress(const lab::GuideView& guide);
    bool isBorrowed(const lab::GuideView& guide) const;
    void keepWork(const lab::GuideView& guide);

    LabController& m_controller;
    LabList& m_labs;
    /// A connection lives on its host.
    struct Line {
        std::unique_ptr<MachineHost> machine;
        std::unique_ptr<classroom::Attendance> attendance;
    };

    std::unique_ptr<Line> m_line;
    std::vector<std::unique_ptr<Line>> m_leaving; ///< that still say goodbye
    KeptSeat m_kept;
    classroom::Task m_task;
    classroom::Hindrance m_hindrance = classroom::Hindrance::None;
    QString m_hindranceWhy;
    classroom::Progress m_progress; ///< as the class knows it
    std::string m_open; ///< the class's name for the open lab
    std::string m_openFolder; ///< of that; empty: a lab was opened since
    int m_seat = 0;
    int m_joined = 0; ///< which of the classes one is in; what others still say is nothing any more
    bool m_isFrozen = false, m_wasPaused = false, m_isWatched = false;
    bool m_isLost = false, m_isDisplaced = false, m_staysPut = false;
    bool m_isBorrowed = false; ///< the open lab has points of somebody else
};

} // namespace halab::app
