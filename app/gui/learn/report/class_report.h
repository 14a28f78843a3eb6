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
        int attemptedBy = 0, passedBy = 0; ///< How many students attempted the exercise, and how many passed it.
        int averagePoints = 0; ///< Average score of the students who attempted the exercise.
        QStringList outcomes = {};
    };
    struct Student {
        QString name;
        int exercisesPassed = 0;
        int points = 0, minutes = 0;
    };
    struct Poll {
        struct Answer {
            QString text;
            int votes = 0;
            bool isRight = false;
        };

        QString question;
        QList<Answer> answers = {};
    };

    QString course;
    QDate from, to;
    QList<Exercise> exercises; ///< The results for each exercise, in the order in which the class did the exercises.
    QList<Student> students;
    QList<Poll> polls = {}; ///< The questions of the demos that have votes.
    int phoneCount = 0; ///< The phones that have voted.
};

QByteArray classReportPdf(const ClassReport& report);

} // namespace halab::app
