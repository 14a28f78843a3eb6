#pragma once

// The GUI's metadata for labs, chapters and course tracks.

#include "common/progress/lab_progress.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

/// The metadata of a lab, prepared for display on the start page.
struct LabInfo {
    /// Where a lab comes from.
    enum class Origin {
        Unlisted, ///< The lab is not among the labs that the start page lists (LabList).
        Course,
        Practice, ///< installed with the course, but with incidents instead of a number
        Own, ///< from the user's own labs folder
        Class, ///< sent by a teacher
    };

    QString id; ///< The key used in progress, plans and URLs. It equals the id in lab.yaml only for course labs.
    QString folder, title, summary;
    QString level; ///< The lab's difficulty: "beginner", "intermediate" or "advanced".
    int minutes = 0;
    /// The names of the timings that the lab can run with.
    QStringList timings;
    QStringList outcomes; ///< what the student can do afterwards
    int prometheus = 0, alertmanagers = 0, receivers = 0; ///< number of nodes of each kind
    QStringList symptoms = {}; ///< what operators observe before they need this lab, for searching
    QString stepTexts; ///< the texts of all steps, for searching
    QString configuration; ///< the flags and files of all nodes, for searching
    QString error; ///< why the lab's file failed to load; empty if it is valid
    /// The lab's 1-based number within its list: the course, the user's own labs or the labs sent by a teacher. 0 for
    /// the prologue, and if the lab is in no list. Exercises and challenges are numbered separately.
    int number = 0;
    bool isChallenge = false;
    bool isClusterOnly = false; ///< True if the lab is only a cluster to experiment with, and has no steps or points.
    Origin origin = Origin::Unlisted;
    int passPoints = defaultPassPoints;
    bool isPrologue = false; ///< The prologue gives no points towards the course.

    bool isInCourse() const { return origin == Origin::Course; }
    /// Returns true if the lab loads and has steps to complete.
    bool isExercise() const { return error.isEmpty() && !isClusterOnly; }

    /// Returns the number as shown in lists: "7", or "C2" for a challenge.
    QString numberLabel() const;

    static constexpr int pointsMax = 100; ///< The maximum score, which is the same for every lab.
    static constexpr int defaultPassPoints = LabProgress::defaultPassPoints;
};

/// Returns the translated display name of a level from lab.yaml. The levels beginner, intermediate and advanced are
/// shown as "beginner", "operator" and "expert".
QString levelName(const QString& level);

/// A chapter of the course.
struct ChapterInfo {
    QString title;
    QString prerequisites; ///< Display text that says what a student needs before starting this chapter. May be empty.
    QList<LabInfo> labs;
};

/// A track: a schedule of labs and breaks that fits the course into a given amount of time.
struct TrackInfo {
    struct Item {
        QString labId; ///< The ID of the scheduled lab. Empty if this item of the schedule is a break.
        /// Duration of the lab or break in minutes. A lab's duration includes the discussion after it.
        int minutes = 0;
    };

    QString id, title, description;
    QString ending = {};
    QList<QList<Item>> days;
    bool isMainPath = false;

    QStringList labIds() const;
};

struct CourseInfo {
    QList<ChapterInfo> chapters; ///< The course's chapters. Each chapter has at least one lab.
    QList<TrackInfo> tracks;
    QList<LabInfo> practice = {}; ///< The labs with incidents. labs() leaves them out.
    QString courseFileError; ///< error in the file that orders the labs; empty if there is none
    QString ownLabsWarning; ///< describes a problem with the user's own labs folder; empty if there is none

    /// Returns all labs in teaching order.
    QList<LabInfo> labs() const;
};

/// Reads the metadata of the lab whose lab.yaml is in `folder`.
LabInfo readLabInfo(const QString& folder);

/// Reads the labs in `folder` and arranges them into chapters and tracks.
CourseInfo readCourseInfo(const QString& folder);

} // namespace halab::app
