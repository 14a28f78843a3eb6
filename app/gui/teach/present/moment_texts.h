#pragma once

// What the exercise's guide says, as moments of a lesson.

#include "gui/teach/present/moment.h"

#include <QMap>

#include <optional>

namespace halab::app {

Moment stepMoment(const lab::GuideView& guide, int step);
/// What has come of a step, in the words of the check that counts most; nothing where no check says anything.
std::optional<Moment> resultMoment(const lab::GuideView& guide, int step);
/// `key` finds their notes.
QList<Moment> endMoments(const lab::GuideView& guide, const QString& key);

/// Null where the step does not ask it.
const lab::CheckView* checkAsking(const lab::StepView& step, const QString& question);
/// With all that the step says about it.
Moment questionMoment(
    const lab::StepView& step, int index, const lab::CheckView& check, const lab::QuestionView& question);
/// Why the answer is right. `asked`: as the class saw it.
Moment answerMoment(int index, const lab::CheckView& check, const AskedQuestion& asked);
/// The same question with the class's answers: how many gave which, by the choice's id or its text.
Moment votesMoment(const Moment& question, const lab::QuestionView& view, const QMap<QString, int>& votes);

} // namespace halab::app
