#pragma once

#include "classroom/messages.h"
#include "lab/saved_run.h"

#include <QDateTime>
#include <QMap>
#include <QString>

namespace halab::app {

/// A student's seat in a class, saved on this machine for one course day. It lets the student rejoin after a restart or
/// crash without entering a code or name. Tabs and windows share the settings, so there may be several saved seats.
struct SavedSeat {
    /// This student's progress and saved run for one exercise. It is stored separately from the progress shown on the
    /// start page, which all users of the machine share.
    struct Work {
        classroom::StudentProgress best = {};
        lab::SavedRun run = {}; ///< The run to resume.
        QString digest = {}; ///< Hash of the lab's files if it is the teacher's own lab; otherwise empty.
    };

    QString address = {}; ///< Address of the class server.
    QString ticket = {}; ///< The token that identifies this student to the class server.
    QString name = {}; ///< The name that the student entered.
    QString course = {}; ///< Course title chosen by the teacher.
    /// The student's work on each lab opened in this class. The key is the lab's name on the class server.
    QMap<QString, Work> labs = {};
    QDateTime joinedAt = {}; ///< When the student first joined.
    /// The key under which this class membership is stored in the local settings. Empty if it was saved by an older
    /// version, which stored only one membership.
    QString key = {};
    bool hasLeft = false;

    /// Returns true if the student joined the class within the last 14 hours and has not left it.
    bool canRejoin(const QDateTime& now) const;
    /// Returns true if a student with another name joined a class from this machine within the last 14 hours.
    bool sharesMachine() const;

    /// Loads the saved class membership (seat) of this tab or window. If there is none, returns the newest seat whose
    /// student has not left the class, or else an empty SavedSeat. Ignores seats older than 14 hours.
    static SavedSeat load();
    /// Returns the saved membership of the student `name` in the class at `address`. If there is none, returns a new,
    /// unsaved membership.
    static SavedSeat findOrCreate(const QString& address, const QString& name);
    void save() const;
    /// Records that this browser tab uses this saved class membership. The record survives a reload.
    void bindToTab() const;
    static void unbindFromTab();
    bool isBoundToTab() const;
};

} // namespace halab::app
