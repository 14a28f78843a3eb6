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
    /// This student's work on one exercise. The start page's progress cannot be used, because all users of the machine
    /// share it.
    struct Work {
        classroom::StudentProgress best = {};
        lab::SavedRun run = {}; ///< The run to resume.
        QString digest = {}; ///< Hash of the lab's files if it is the teacher's own lab; otherwise empty.
    };

    QString address = {}; ///< Address of the class server.
    QString ticket = {}; ///< Token that identifies this seat to the server.
    QString name = {}; ///< The name that the student entered.
    QString course = {}; ///< Course title chosen by the teacher.
    /// The student's work on each lab opened in this class. The key is the lab's name on the class server.
    QMap<QString, Work> labs = {};
    QDateTime joinedAt = {}; ///< When the student first joined.
    /// Identifies the seat in this machine's settings. Empty for the single seat that older versions stored.
    QString key = {};
    bool hasLeft = false;

    /// Returns true if the seat was taken within the last 14 hours and the student has not left the class.
    bool canRejoin(const QDateTime& now) const;
    /// Returns true if a student with another name took a seat on this machine within the last 14 hours.
    bool sharesMachine() const;

    /// Returns the seat bound to this tab or window. Falls back to the newest seat whose student has not left, and then
    /// to an empty seat. Ignores seats older than 14 hours.
    static SavedSeat load();
    /// Returns the saved seat with this address and name, or a new, unsaved one.
    static SavedSeat findOrCreate(const QString& address, const QString& name);
    void save() const;
    /// Associates the seat with this tab. The association survives a reload.
    void bindToTab() const;
    static void unbindFromTab();
    bool isBoundToTab() const;
};

} // namespace halab::app
