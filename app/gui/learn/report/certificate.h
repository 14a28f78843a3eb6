#pragma once

#include <QByteArray>
#include <QDate>
#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

/// What somebody has done in a course and can do now: a paper to give to others.
struct Certificate {
    struct Exercise {
        QString title;
        int points = 0;
        bool isPassed = false; ///< only then its outcomes are told
        QStringList outcomes = {};
    };

    QString name;
    QString course; ///< empty: that of HA Lab
    QDate from, to; ///< days of the course; the same for one day
    QList<Exercise> exercises;
    bool isSigned = false; ///< there is a teacher, who signs it
    int seat = 0; ///< in her class: she knows the student by it, also where the name shows as boxes

    int passed() const;
};

/// A page of A4. Skills that would be too small to read there stand on further pages.
QByteArray certificatePdf(const Certificate& certificate);

/// What the course is called where nobody has named it.
QString usualCourse();
/// "21 December 2026", or "21 – 22 December 2026".
QString courseDays(const QDate& from, const QDate& to);

} // namespace halab::app
