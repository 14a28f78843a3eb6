#pragma once

#include "classroom/messages.h"
#include "lab/saved_run.h"

#include <QDateTime>
#include <QMap>
#include <QString>

namespace halab::app {

/// A student's seat as this machine remembers it for a course day: a program that was closed or has crashed finds it
/// again without a code and a name. Tabs and windows share the settings, so there may be several.
struct KeptSeat {
    /// What this student has done in an exercise. The progress of the start page is everybody's who works here.
    struct Work {
        classroom::Progress best = {};
        lab::SavedRun run = {}; ///< where she goes on
        QString digest = {}; ///< of the teacher's own lab
    };

    QString place = {}; ///< where the class is
    QString ticket = {}; ///< proves the seat there
    QString name = {}; ///< as the student wrote it
    QString course = {}; ///< as the teacher calls it
    QMap<QString, Work> labs = {}; ///< that were opened in this class, by its names for them
    QDateTime since = {}; ///< when it was taken first
    QString key = {}; ///< among the seats of this machine; empty: the one seat of older versions
    bool hasLeft = false;

    /// One that a student may want back: of the last day, and not left.
    bool isFresh(const QDateTime& now) const;
    /// Somebody with another name has had a seat on this machine within the last day.
    bool sharesMachine() const;

    /// That of this tab or window, or else the one that was taken last. Empty if there is none.
    static KeptSeat load();
    /// That of a student, or a new one.
    static KeptSeat of(const QString& place, const QString& name);
    void save() const;
    /// It is this tab's from now on, also after a reload.
    void keepForTab() const;
    static void forgetForTab();
    bool isOfTab() const;
};

} // namespace halab::app
