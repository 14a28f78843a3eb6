#include "common/guide/step_results.h"

#include "common/plain_text.h"
#include "exercise/incident_report.h"
#include "exercise/score.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

struct ResultText {
    Q_DECLARE_TR_FUNCTIONS(ResultText)
};

bool isGivenUpIncident(const lab::GuideView& guide)
{
    return guide.incident && guide.incident->report->outcome == lab::IncidentReport::Outcome::GivenUp;
}

/// Appends one line to `out` for each reason why the step lost points.
void appendLostPoints(const lab::StepView& step, QStringList& out)
{
    const auto addLine = [&](int points, const QString& subject, const QString& reason) {
        const bool isQuestion = subject.endsWith(u'?'); // avoid a colon after a question mark
        out << (isQuestion ? ResultText::tr("−%1  %2 (%3)") : ResultText::tr("−%1  %2: %3"))
                   .arg(points)
                   .arg(subject, reason);
    };
    const auto title = sanitizeLine(step.title);
    if (step.earned == step.points)
        return;
    if (step.solved)
        return addLine(step.points - step.earned, title, ResultText::tr("solved by the lab"));
    if (step.state == lab::StepState::Skipped)
        return addLine(step.points - step.earned, title, ResultText::tr("skipped"));
    for (const auto& check : step.checks) {
        if (check.earned == check.points)
            continue;
        const auto reason = check.verdict != lab::ExerciseVerdict::Pass ? ResultText::tr("not passed")
            : check.wrongAnswers == 0                                   ? ResultText::tr("not on the first try")
            : check.wrongAnswers == 1                                   ? ResultText::tr("right on the second try")
                                      : ResultText::tr("right after %1 wrong answers").arg(check.wrongAnswers);
        addLine(check.points - check.earned, sanitizeLine(check.title), reason);
    }
}

} // namespace

lab::StepView withoutDuplicateExplanations(lab::StepView step)
{
    for (const auto& prediction : step.predictions) {
        for (auto& check : step.checks) {
            if (!check.text.empty() && prediction.explanation.contains(check.text)) {
                check.text.clear();
                if (check.latencyParts.empty())
                    check.elapsed = {};
            }
            if (!check.latencyParts.empty() && !prediction.latencyParts.empty() &&
                check.latencyParts.back().to == prediction.latencyParts.back().to)
                check.latencyParts.clear();
        }
    }
    return step;
}

bool onlyWaitsForTime(const lab::StepView& step)
{
    const auto countsDown = [](const lab::CheckView& check) { return check.remaining > Duration::zero(); };
    const auto needsStudent = [&](const lab::CheckView& check) {
        if (check.verdict == lab::ExerciseVerdict::Pass || countsDown(check))
            return false;
        return check.verdict == lab::ExerciseVerdict::Fail || check.reportsMistake || check.points > 0 ||
            !check.questions.empty();
    };
    return std::ranges::any_of(step.checks, countsDown) && std::ranges::none_of(step.checks, needsStudent);
}

QString describeScore(const lab::GuideView& guide)
{
    if (isGivenUpIncident(guide))
        return {};
    auto text = (guide.verdict == lab::ExerciseVerdict::Pass ? ResultText::tr("Passed: %1 of %2 points")
                                                             : ResultText::tr("Finished: %1 of %2 points"))
                    .arg(guide.score)
                    .arg(guide.scoreMax);
    if (lab::normalizedScore(guide) != guide.score)
        text += u'\n' + ResultText::tr("That counts as %1 of 100 points").arg(lab::normalizedScore(guide));
    if (guide.verdict == lab::ExerciseVerdict::Fail && !guide.incident)
        text += u'\n' + ResultText::tr("You need %1 points to pass").arg(lab::pointsToPass(guide));
    return text;
}

QStringList describeLostPoints(const lab::GuideView& guide)
{
    QStringList losses;
    if (isGivenUpIncident(guide))
        return losses;
    for (const auto& step : guide.steps)
        if (!guide.incident)
            appendLostPoints(step, losses);
        else if (step.earned < step.points)
            losses << (guide.incident->report->outcome == lab::IncidentReport::Outcome::Solved
                    ? ResultText::tr("−%1  an earlier attempt has shown you this cause")
                    : ResultText::tr("−%1  a wrong place or wrong evidence"))
                          .arg(step.points - step.earned);
    if (guide.hintCost > 0)
        losses << ResultText::tr("−%1  hints").arg(guide.hintCost);
    return losses;
}

} // namespace halab::app
