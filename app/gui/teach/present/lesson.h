#pragma once

#include "exercise/lab_part.h"

#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>

#include <cstdint>
#include <string>

namespace halab::app {

/// The static content of an exercise, for the teacher's windows. Placeholders in the texts are filled in for the chosen
/// timing. Values that are only known during a run appear as "…".
struct Lesson {
    QString id, title;
    QString folder; ///< The lab folder from which this lesson was loaded.
    QString cause; ///< The explanation of an incident. Empty for any other lab.
    /// Planned duration.
    int minutes = 0;
    struct Question {
        QString id, prompt, name;
        QStringList choices; ///< The answers that students can choose from. Empty if the answer is a number.
        QMap<QString, QString> choiceTexts; ///< Display texts of the choices that have an ID, keyed by that ID.
        /// The display texts of the correct choices. Empty if the correct answer depends on the run.
        QStringList correctAnswers;
        QString explanation; ///< The feedback for the correct answer.
        bool isPrediction = false;
    };
    struct Step {
        QString title;
        QStringList hints;
        QList<Question> questions;
    };
    QList<Step> steps;
    /// The titles of the parts that can have a speaker note, by note key. The first title is the displayed one. The
    /// others are its forms in each language, with and without placeholders.
    QMap<QString, QStringList> noteTitles;

    bool isEmpty() const { return id.isEmpty(); }
};

/// Loads the lesson of the lab in `folder`. Returns an empty lesson on failure. `incident` is as for loadExercise().
Lesson readLesson(const std::string& folder, const std::string& timing, std::uint64_t incident = 0,
    lab::LabPart part = lab::LabPart::Long);

} // namespace halab::app
