#pragma once

#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>

#include <string>

namespace halab::app {

/// What a teacher's windows know of an exercise before it runs. Texts have the values of its timing; what only a run
/// can tell is "…".
struct Lesson {
    struct Line {
        QString key; ///< as the exercise has it
        QString text;
    };

    QString id, title;
    QString folder; ///< where it is from
    int minutes = 0;
    struct Question {
        QString id, ask, name;
        QStringList choices; ///< empty: a number
        QMap<QString, QString> texts; ///< of choices that have an id, by it
        QStringList right; ///< empty: only a run can tell
        QString why; ///< what the right answer is told
        bool isPrediction = false;
    };
    struct Step {
        QString title;
        QStringList hints;
        QList<Question> questions;
        bool asksFirst = false; ///< its questions can be answered before anything else is done
    };
    QList<Line> narration;
    QList<Step> steps;

    bool isEmpty() const { return id.isEmpty(); }
};

/// Of the lab in a folder; empty if it cannot be read.
Lesson readLesson(const std::string& folder, const std::string& timing);

} // namespace halab::app
