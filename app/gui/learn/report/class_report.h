#pragma once

#include <QByteArray>
#include <QDate>
#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

/// The contents of a report on a class's results, for whoever commissioned the training.
struct ClassReport {
    struct Exercise {
        QString title;
        int attemptedBy = 0, passedBy = 0; ///< numbers of students
        int averagePoints = 0; ///< among the students who attempted it
        QStringList outcomes = {};
    };
    struct Student {
        QString name;
        int exercisesPassed = 0;
        int points = 0, minutes = 0;
    };

    QString course;
    QDate from, to;
    QList<Exercise> exercises; ///< in the order in which the class did them
    QList<Student> students;
};

QByteArray classReportPdf(const ClassReport& report);

} // namespace halab::app
