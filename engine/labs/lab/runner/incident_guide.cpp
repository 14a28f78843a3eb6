#include "lab/runner/incident_guide.h"

#include "base/clock_text.h"
#include "base/i18n.h"
#include "base/text.h"
#include "exercise/incident_report.h"
#include "lab/checks/judge.h"
#include "lab/runner/incident_debrief.h"

#include <algorithm>

namespace halab::lab {

namespace {

void removeCluesFromStep(StepView& step)
{
    // The number of hints could tell the stage of the cause.
    if (const auto next = std::ranges::find(step.hints, false, &HintView::shown); next != step.hints.end()) {
        next->text.clear();
        step.hints.erase(std::next(next), step.hints.end());
    }
    step.topologyOptions = {};
    step.stage.faults.clear();
    for (auto& check : step.checks)
        check.latencyParts.clear();
}

std::string describeComplaintTimes(const OutageRecord& outage, const Step& step, Time labStart)
{
    if (isZero(outage.start))
        return {};
    const auto clock = [&](Duration after) { return formatClock(outage.start + after - labStart, {.decimals = 1}); };
    std::vector<std::string> pages;
    std::string resolved;
    for (const auto& message : outage.messages)
        if (!message.isResolved)
            pages.push_back(clock(message.after));
        else if (resolved.empty())
            resolved = ' ' + formatText(I18n::tr("It said “resolved” at %1."), {clock(message.after)});
    return "\n\n" +
        formatText(I18n::tr("In the time of the logs, %1 failed at %2 and was back at %3."),
            {step.anchor->node, clock({}), clock(outage.length)}) +
        (pages.empty() ? "" : ' ' + formatText(I18n::tr("The pager rang at %1."), {joined(pages)}) + resolved);
}

std::string listRecentChanges(const Evidence& evidence)
{
    std::string out;
    for (const auto& change : evidence.exercise().incident->recentChanges)
        out += "\n- " + fillMarkdown(change, evidence);
    return out.empty()
        ? out
        : "\n\n**" + I18n::tr("More than one thing is wrong. These changes were made recently:") + "**\n" + out;
}

/// The questions accept each choice, so that they tell nothing. The guide shows them as it shows predictions.
void showCauseQuestions(StepView& step, const IncidentReport& report, const Incident& incident)
{
    using enum IncidentReport::Outcome;
    const bool isAsked = report.asksForCause || report.outcome == Solved || report.outcome == Repaired;
    std::erase_if(step.checks, [&](const CheckView& check) { // the report has the question for the evidence
        return !check.questions.empty() &&
            (!isAsked || !report.evidencePrompt.empty() || check.questions.front().id == Incident::evidenceQuestion);
    });
    if (!isAsked)
        return;
    step.kind.isPrediction = true;
    if (report.asksForCause) {
        step.text = report.evidencePrompt;
        step.playButtonText.clear();
        return;
    }
    for (auto& check : step.checks)
        for (auto& question : check.questions)
            if (const auto right = std::ranges::find(incident.answers, question.id, &Incident::Answer::question);
                right != incident.answers.end())
                question.actualAnswer =
                    report.outcome == Solved || std::ranges::contains(right->choices, question.firstAnswer)
                    ? question.firstAnswer
                    : right->choices.front();
}

} // namespace

void adaptGuideToIncident(
    GuideView& guide, const std::shared_ptr<const IncidentReport>& report, const Evidence& evidence, Time labStart)
{
    const auto& exercise = evidence.exercise();
    const auto& incident = *exercise.incident;
    auto& step = guide.steps.front();
    if (!incident.story.empty())
        step.text = "**" + fillText(incident.caseTitle, {}, evidence) + ".** " +
            fillMarkdown(incident.story, evidence) + "\n\n" + step.text;
    step.text +=
        describeComplaintTimes(report->firstOutage, exercise.steps.front(), labStart) + listRecentChanges(evidence);
    showCauseQuestions(step, *report, incident);
    guide.incident = IncidentView{
        .number = incident.number, .cause = incident.cause.id, .exercise = incident.cause.exercise, .report = report};
    if (guide.finished) {
        guide.finishText = trimSpace(formatDebrief(*report) + "\n\n" + fillMarkdown(exercise.finishText, evidence));
        return;
    }
    guide.formDefaults = {};
    removeCluesFromStep(step);
}

} // namespace halab::lab
