#pragma once

#include <QByteArray>
#include <QDate>
#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

/// What a class has done, for whoever has sent it.
struct ClassReport {
    struct Exercise {
        QString title;
        int worked = 0, passed = 0; ///< students
        int points = 0; ///< on average, of those who worked on it
        QStringList outcomes = {};
    };
    struct Student {
        QString name;
        int passed = 0; ///< exercises
        int points = 0, minutes = 0;
    };

    QString course;
    QDate from, to;
    QList<Exercise> exercises; ///< in the order in which the class did them
    QList<Student> students;
};

QByteArray classReportPdf(const ClassReport& report);

} // namespace halab::app
