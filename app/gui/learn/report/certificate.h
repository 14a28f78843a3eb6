#pragma once

#include <QByteArray>
#include <QDate>
#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

/// The contents of a course certificate: the exercises that a student did and the skills gained.
struct Certificate {
    struct Exercise {
        QString title;
        int points = 0;
        /// True if the student passed the exercise. Only then does the certificate list its learning outcomes.
        bool isPassed = false;
        QStringList outcomes = {};
    };

    /// The student's name.
    QString name;
    QString course; ///< The course title to print. If it is empty, defaultCourseTitle() is used.
    QDate from, to; ///< first and last day of the course; equal for a one-day course
    QList<Exercise> exercises;
    bool hasSignatureLine = false; ///< True if the certificate has a line for the teacher's signature.
    /// The student's seat number in the class, or 0 if there is none. It identifies the student even if the name can't
    /// be rendered.
    int seat = 0;

    int passedCount() const;
};

/// Renders the certificate as an A4 PDF. The skills move to extra pages if they don't fit legibly on the first.
QByteArray certificatePdf(const Certificate& certificate);

QString defaultCourseTitle();
/// Formats the dates as "21 December 2026" or "21 December 2026 – 22 December 2026".
QString formatCourseDates(const QDate& from, const QDate& to);

} // namespace halab::app
