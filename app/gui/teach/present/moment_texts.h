#pragma once

// Builds the moments of a presentation from the texts of the exercise's guide.

#include "gui/teach/present/lesson_moment.h"

#include <QMap>

#include <optional>

namespace halab::app {

/// Returns the moment that introduces `step`.
LessonMoment stepMoment(const lab::GuideView& guide, int step);
/// Returns the moment that states the result of `step`. Its text comes from the passed check with the most points.
/// Checks that ask a question or have no text are ignored. Returns std::nullopt if no check remains.
std::optional<LessonMoment> resultMoment(const lab::GuideView& guide, int step);
/// Returns one moment per sentence of the exercise's closing text. `key` identifies their speaker notes.
QList<LessonMoment> endMoments(const lab::GuideView& guide, const QString& key);

/// Returns the check of `step` that asks the question with this ID, or nullptr.
const lab::CheckView* findCheckWithQuestion(const lab::StepView& step, const QString& question);
/// Returns the moment that asks `question`, with the step's text as background. `index` is the step's index.
LessonMoment questionMoment(
    const lab::StepView& step, int index, const lab::CheckView& check, const lab::GuideQuestionView& question);
/// Returns the moment that reveals and explains the correct answer. `asked` is the question as the class last saw it.
LessonMoment answerMoment(int index, const lab::CheckView& check, const PresentedQuestion& asked);
/// Returns a copy of the moment `question` with the class's vote counts. `votes` maps a choice's ID or text to its
/// count. A numeric question keeps only the eight most frequent answers.
LessonMoment votesMoment(
    const LessonMoment& question, const lab::GuideQuestionView& view, const QMap<QString, int>& votes);

} // namespace halab::app
