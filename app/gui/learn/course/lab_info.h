#pragma once

#include <QDateTime>
#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

/// A lab as the start page shows it.
struct LabInfo {
    enum class Origin {
        Elsewhere, ///< it is in no list
        Course,
        Own, ///< in the folder of one's own labs
        Class, ///< a teacher has sent it
    };

    QString id; ///< by which progress, plans and addresses know it; that of its file only in the course
    QString folder, title, summary;
    QString level; ///< beginner, intermediate or advanced
    int minutes = 0;
    QStringList timings;
    QStringList outcomes; ///< what the student can do afterwards
    int prometheus = 0, alertmanagers = 0, receivers = 0; ///< how many nodes of each kind
    QString says; ///< its steps' texts, for a search
    QString configuration; ///< its nodes' flags and files, for a search
    QString error; ///< what is wrong with its file; empty if nothing
    int number = 0; ///< among those of its origin, from 1; exercises and challenges are counted apart. 0: in no list
    bool isChallenge = false;
    bool isCluster = false; ///< it has no steps, and gives no points
    Origin origin = Origin::Elsewhere;
    int passPoints = pointsToPass;

    bool isOfCourse() const { return origin == Origin::Course; }
    /// It can be opened and finished.
    bool isExercise() const { return error.isEmpty() && !isCluster; }

    /// Its number as lists show it: "7", or "C2" of a challenge.
    QString mark() const;

    static constexpr int pointsMax = 100; ///< of every lab
    static constexpr int pointsToPass = 70; ///< of every lab that does not say otherwise
};

/// A level in the words of the start page: beginner, operator, expert.
QString levelName(const QString& level);

/// A chapter of the course.
struct ChapterInfo {
    QString title;
    QString needs; ///< what it builds on; may be empty
    QList<LabInfo> labs;
};

/// A way through the course, for a given time.
struct WayInfo {
    struct Item {
        QString lab; ///< its id; empty: a break
        int minutes = 0; ///< with the discussion that follows a lab
    };

    QString id, title, about;
    QList<QList<Item>> days;

    QStringList labs() const; ///< their ids
};

struct CourseInfo {
    QList<ChapterInfo> chapters; ///< none is empty
    QList<WayInfo> ways;
    QString mistake; ///< in the file that gives the labs their places; empty if none
    QString trouble; ///< with the folder of one's own labs, as a sentence; empty if none

    /// All labs in teaching order.
    QList<LabInfo> labs() const;
};

/// How far the student has come with a lab; kept between sessions.
struct LabProgress {
    int score = -1; ///< the best one of those that were finished, or else of those that were begun; -1: not started
    bool finished = false; ///< once, with however many points
    QString step; ///< where it was left
    bool isKept = false; ///< the lab can go on there (saved_runs.h)
    QDateTime finishedAt = {}; ///< the last time; invalid if an older version did not note it

    bool isPassed(int passPoints = LabInfo::pointsToPass) const { return finished && score >= passPoints; }

    static LabProgress load(const QString& labId);
    /// Of the lab that is worked on now. A better result of before stays.
    void save(const QString& labId) const;
    /// Just as it is.
    void put(const QString& labId) const;
    /// The lab that was worked on last, within the day before `now`, and is not finished; empty if none.
    static QString lastOpen(const QDateTime& now = QDateTime::currentDateTime());
};

/// The lab in a folder, which holds lab.yaml.
LabInfo readLab(const QString& folder);

/// The labs in `folder`, with their places in the course.
CourseInfo findCourse(const QString& folder);

} // namespace halab::app
