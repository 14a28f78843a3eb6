#include "lab/runner/incident_debrief.h"

#include "base/i18n.h"
#include "base/text.h"
#include "exercise/question.h"
#include "host/vocabulary.h"
#include "lab/checks/judge.h"
#include "lab/words/incident_words.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <iterator>
#include <limits>

namespace halab::lab {

namespace {

constexpr std::size_t pagerMessagesMax = 50;

/// Returns the receiver whose notifications the step's first check counts, or an empty string.
std::string findPager(const Step& step)
{
    const auto nodes =
        step.checks.empty() ? std::vector<std::string>() : step.checks.front().predicate->requiredNodes();
    return nodes.empty() ? std::string() : nodes.front();
}

std::string findFirstAnswer(const std::string& question, const Evidence& evidence)
{
    const auto* given =
        evidence.events().first(kind::answerGiven, 0, [&](const Event& event) { return field::id(event) == question; });
    return given != nullptr ? field::value(*given) : std::string();
}

bool hasRightChoices(const Evidence& evidence)
{
    const auto& answers = evidence.exercise().incident->answers;
    std::vector<std::string> given;
    std::ranges::transform(answers, std::back_inserter(given),
        [&](const Incident::Answer& answer) { return findFirstAnswer(answer.question, evidence); });
    const auto isRight = [](const std::string& choice, const Incident::Answer& answer) {
        return std::ranges::contains(answer.choices, choice);
    };
    std::ranges::sort(given);
    do {
        if (std::ranges::equal(given, answers, isRight))
            return true;
    } while (std::ranges::next_permutation(given).found);
    return false;
}

std::string describeChoices(const Evidence& evidence)
{
    const auto& exercise = evidence.exercise();
    std::vector<std::string> given, right;
    for (const auto& [id, choices] : exercise.incident->answers) {
        const auto& question = *exercise.question(id);
        right.push_back(exercise.shown(question.choiceText(choices.front())));
        if (const auto answer = findFirstAnswer(id, evidence); std::ranges::contains(question.choices, answer))
            given.push_back(exercise.shown(question.choiceText(answer)));
    }
    if (given.empty())
        return {};
    if (hasRightChoices(evidence))
        return formatText(I18n::tr("You named it: **%1**."), {joined(given, "; ")});
    return formatText(I18n::tr("You said: %1. The cause was: **%2**."), {joined(given, "; "), joined(right, "; ")});
}

std::string asCodeBlock(const std::string& code) { return "\n\n```\n" + code + "\n```"; }

/// Shows the line that the student has pointed to. If it is no evidence, adds one that is.
std::string describeEvidence(const IncidentReport& report, const Evidence& evidence)
{
    const auto& incident = *evidence.exercise().incident;
    const auto line = findFirstAnswer(Incident::evidenceQuestion, evidence);
    if (line.empty() || evidence.exercise().question(Incident::evidenceQuestion) == nullptr)
        return {};
    if (incident.isEvidence(line))
        return "\n\n" + I18n::tr("Your evidence shows it:") + asCodeBlock(line);
    auto out = "\n\n" + I18n::tr("This line does not show the cause:") + asCodeBlock(line);
    if (!report.evidenceLines)
        return out;
    const auto example = std::ranges::find_if(
        *report.evidenceLines, [&](const std::string& other) { return incident.isEvidence(other); });
    return example == report.evidenceLines->end() ? out
                                                  : out + "\n\n" + I18n::tr("This one does:") + asCodeBlock(*example);
}

std::string formatRepair(const std::string& heading, const RepairSummary& repair)
{
    if (repair.isEmpty())
        return {};
    auto out = "\n\n**" + heading + "**";
    for (const auto& hunk : repair.hunks) {
        auto lines = "# " + describeHunkPlace(hunk);
        for (const auto& line : hunk.removed)
            lines += "\n- " + line;
        for (const auto& line : hunk.added)
            lines += "\n+ " + line;
        out += asCodeBlock(lines);
    }
    return repair.commands.empty() ? out : out + asCodeBlock(joined(repair.commands, "\n"));
}

std::string formatProofAndWarning(const IncidentFault& fault)
{
    auto out = "\n\n" +
        formatText(
            I18n::tr("**The proof.** As long as the cause is there, this command prints `%1`:"), {fault.proofOutput}) +
        asCodeBlock(fault.proofCommand);
    if (!fault.repairedOutput.empty())
        out += "\n\n" + formatText(I18n::tr("After our repair, it shows `%1`."), {fault.repairedOutput});
    const auto warning = describeWarning(fault);
    return warning.empty() ? out : out + "\n\n" + warning;
}

} // namespace

OutageRecord recordOutage(const Evidence& evidence, EventId since, EventId until)
{
    const auto& step = evidence.exercise().steps.front();
    const auto& events = evidence.events();
    const auto isApp = [&](const Event& event) {
        return step.anchor && event.node == step.anchor->node && event.id < until;
    };
    const auto* start = step.anchor ? events.first(step.anchor->kind, since, isApp) : nullptr;
    if (start == nullptr)
        return {};
    const auto* recovery = events.last(kind::nodeStarted, isApp);
    const bool isOver = recovery != nullptr && recovery->id > events.last(start->kind, isApp)->id;
    OutageRecord out{
        .start = start->at, .length = (isOver ? recovery->at : evidence.now()) - start->at, .isOver = isOver};
    out.pager = findPager(step);
    const auto& received = events.of(kind::notificationReceived);
    for (auto event = std::ranges::lower_bound(received, start->id, {}, &Event::id);
         event != received.end() && event->id < until && out.messages.size() < pagerMessagesMax; ++event)
        if (event->node == out.pager)
            out.messages.push_back({.alertName = field::alertName(*event),
                .isResolved = field::isResolved(*event),
                .after = event->at - start->at});
    return out;
}

OutageRecord recordFirstOutage(const Evidence& evidence, EventId ready)
{
    const auto& anchor = evidence.exercise().steps.front().anchor;
    const auto isApp = [&](const Event& event) { return event.node == anchor->node; };
    const auto* next = anchor ? evidence.events().first(anchor->kind, ready, isApp) : nullptr;
    auto out = recordOutage(evidence, 0, next != nullptr ? next->id : std::numeric_limits<EventId>::max());
    const auto early = recordOutage(evidence, 0, ready).messages;
    std::erase_if(out.messages, [&](const PagerMessage& message) { // the student may send alerts of their own
        return !std::ranges::contains(early, message.alertName, &PagerMessage::alertName);
    });
    return out;
}

std::string findEvidencePrompt(const Evidence& evidence)
{
    const auto* question = evidence.exercise().question(Incident::evidenceQuestion);
    const auto isOpen = [&](const Incident::Answer& answer) {
        return findFirstAnswer(answer.question, evidence).empty();
    };
    if (question == nullptr || !question->asksForLine ||
        std::ranges::any_of(evidence.exercise().incident->answers, isOpen))
        return {};
    return fillText(question->prompt, {}, evidence);
}

bool hasNamedCause(const Evidence& evidence)
{
    const auto* question = evidence.exercise().question(Incident::evidenceQuestion);
    return hasRightChoices(evidence) &&
        (question == nullptr || !question->asksForLine ||
            evidence.exercise().incident->isEvidence(findFirstAnswer(question->id, evidence)));
}

void addDebrief(IncidentReport& report, const Evidence& evidence)
{
    using enum IncidentReport::Outcome;
    const auto& exercise = evidence.exercise();
    const auto& incident = *exercise.incident;
    report.faults = incident.faults;
    for (auto& fault : report.faults) {
        fault.title = fillText(fault.title, {}, evidence);
        fault.explanation = fillMarkdown(fault.explanation, evidence);
        fault.prevention = fillMarkdown(fault.prevention, evidence);
    }
    report.heading = formatText(report.outcome == Solved ? I18n::tr("Solved: %1")
            : report.outcome == Repaired                 ? I18n::tr("Repaired, but not solved: %1")
                                                         : I18n::tr("The cause: %1"),
        {joined(report.faults, ". ", &IncidentFault::title)});
    if (report.outcome != GivenUp)
        report.answerVerdict = describeChoices(evidence) + describeEvidence(report, evidence);
}

std::string formatDebrief(const IncidentReport& report)
{
    auto out = "**" + report.heading + "**";
    if (!report.answerVerdict.empty())
        out += "\n\n" + report.answerVerdict;
    for (const auto& fault : report.faults)
        out += "\n\n" + fault.explanation;
    out += "\n\n- " + I18n::tr("Before") + ": " + describePages(report.firstOutage);
    if (report.latestTry && report.outcome != IncidentReport::Outcome::GivenUp)
        out += "\n- " + I18n::tr("After your repair") + ": " + describePages(*report.latestTry);
    if (isSameRepair(report))
        out += formatRepair(I18n::tr("Your repair, which is also ours"), report.ownRepair);
    else
        out += formatRepair(I18n::tr("Your repair"), report.ownRepair) +
            formatRepair(I18n::tr("Our repair"), report.labRepair);
    for (const auto& fault : report.faults)
        out += (report.faults.size() > 1 ? "\n\n**" + fault.title + "**" : "") + formatProofAndWarning(fault);
    return out;
}

} // namespace halab::lab
