#include "lab/runner/incident_guide.h"

#include "base/i18n.h"
#include "base/text.h"
#include "exercise/incident.h"
#include "lab/checks/judge.h"

#include <algorithm>

namespace halab::lab {

namespace {

void removeCluesFromStep(StepView& step)
{
    // The number of hints would tell the stage of the cause.
    if (const auto next = std::ranges::find(step.hints, false, &HintView::shown); next != step.hints.end()) {
        next->text.clear();
        step.hints.erase(std::next(next), step.hints.end());
    }
    step.topologyOptions = {};
    step.stage.faults.clear();
    for (auto& check : step.checks)
        check.latencyParts.clear();
}

std::string writeDebrief(const Incident& incident, const Evidence& evidence)
{
    const auto asCodeBlock = [](const std::string& code) { return "\n\n```\n" + code + "\n```"; };
    auto text = "**" + fillText(incident.title, {}, evidence) + "**\n\n" + fillMarkdown(incident.explanation, evidence);
    text += "\n\n" +
        formatText(I18n::tr("**The proof.** As long as the cause is there, this command prints `%1`:"),
            {incident.proofOutput}) +
        asCodeBlock(incident.proofCommand);
    if (!incident.warningExpression.empty())
        text += "\n\n" + I18n::tr("**The warning.** An alert with this expression would have fired:") +
            asCodeBlock(incident.warningExpression);
    else if (!incident.prevention.empty())
        text += "\n\n" + I18n::tr("**The warning.**") + ' ' + fillMarkdown(incident.prevention, evidence);
    return text;
}

} // namespace

void adaptGuideToIncident(GuideView& guide, const Evidence& evidence)
{
    const auto& incident = *evidence.exercise().incident;
    if (guide.finished) {
        guide.incident = {.number = incident.number, .cause = incident.cause.id, .exercise = incident.cause.exercise};
        guide.finishText = trimSpace(
            writeDebrief(incident, evidence) + "\n\n" + fillMarkdown(evidence.exercise().finishText, evidence));
        return;
    }
    guide.incident = IncidentView{.number = incident.number};
    guide.formDefaults = {};
    std::ranges::for_each(guide.steps, removeCluesFromStep);
}

} // namespace halab::lab
