#pragma once

// Builds the moments of a presentation from the texts of the exercise's guide.

#include "gui/teach/present/lesson_moment.h"

#include <QMap>

#include <optional>

namespace halab::app {

/// Returns the presentation slide that introduces `step`. It shows the step's first sentence, or else its title.
LessonMoment stepMoment(const lab::GuideView& guide, int step);
/// Returns the presentation's pause point that states the result of `step`. The text comes from the passed check with
/// the most points, ignoring checks that ask a question or have no text. Returns std::nullopt if there is no such
/// check.
std::optional<LessonMoment> resultMoment(const lab::GuideView& guide, int step);
/// Returns one presentation pause point per sentence of the exercise's closing text. `key` identifies the speaker notes
/// for these points.
QList<LessonMoment> endMoments(const lab::GuideView& guide, const QString& key);

/// Returns the check of `step` that asks the question with this ID, or nullptr.
const lab::CheckView* findCheckWithQuestion(const lab::StepView& step, const QString& question);
/// Builds the presentation pause point that asks the class `question`. The step's text is included as background
/// information. `index` is the step's index.
LessonMoment questionMoment(
    const lab::StepView& step, int index, const lab::CheckView& check, const lab::GuideQuestionView& question);
/// Returns the presentation's pause point that reveals and explains the correct answer. `index` is the step's index.
/// `asked` is the question as the class last saw it.
LessonMoment answerMoment(int index, const lab::CheckView& check, const PresentedQuestion& asked);
/// Returns a copy of the presentation slide `question`, with the class's vote counts added. `votes` maps a choice's ID
/// or text to its count. For a numeric question, only the eight most frequent answers are kept.
LessonMoment votesMoment(
    const LessonMoment& question, const lab::GuideQuestionView& view, const QMap<QString, int>& votes);

} // namespace halab::app
