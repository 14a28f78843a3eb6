#include "lab/runner/incident_debrief.h"

#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"
#include "exercise/question.h"
#include "exercise/substitute.h"
#include "host/vocabulary.h"
#include "lab/checks/judge.h"
#include "lab/words/incident_words.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <iterator>

namespace halab::lab {

namespace {

constexpr std::size_t pagerMessagesMax = 50, repairHunksMax = 12, hunkLinesMax = 12;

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

std::string describeAnswers(const IncidentReport& report, const Evidence& evidence)
{
    const auto& exercise = evidence.exercise();
    std::vector<std::string> given, right;
    for (const auto& [id, choices] : exercise.incident->answers) {
        const auto& question = *exercise.question(id);
        right.push_back(exercise.shown(question.choiceText(choices.front())));
        if (const auto answer = findFirstAnswer(id, evidence); std::ranges::count(question.choices, answer) > 0)
            given.push_back(exercise.shown(question.choiceText(answer)));
    }
    if (given.empty() || report.outcome == IncidentReport::Outcome::GivenUp)
        return {};
    if (report.outcome == IncidentReport::Outcome::Solved)
        return formatText(I18n::tr("You named it: **%1**."), {joined(given, "; ")});
    return formatText(I18n::tr("You said: %1. The cause was: **%2**. Its tile stays open."),
        {joined(given, "; "), joined(right, "; ")});
}

/// Returns `nodes` with the changes of files and flags among `actions`.
std::vector<NodeSpec> withEditsOf(const std::vector<Action>& actions, std::vector<NodeSpec> nodes)
{
    for (const auto& action : actions) {
        const auto& command = action.command;
        const auto node = std::ranges::find(nodes, command.node, &NodeSpec::name);
        if (node == nodes.end() || !changesConfiguration(command))
            continue;
        node->arguments = withFlags(node->arguments, command.flags);
        if (const auto file = node->files.find(command.file); file != node->files.end())
            file->second = command.path.empty()
                ? command.text
                : replaceValue(file->second, command.path, command.text).value_or(file->second);
    }
    return nodes;
}

void addRepairHunk(std::vector<RepairHunk>& hunks, RepairHunk hunk)
{
    for (auto* lines : {&hunk.removed, &hunk.added})
        if (lines->size() > hunkLinesMax) {
            lines->resize(hunkLinesMax);
            lines->back() = "…";
        }
    const auto same = std::ranges::find_if(
        hunks, [&](const RepairHunk& other) { return other.removed == hunk.removed && other.added == hunk.added; });
    if (same != hunks.end() && same->nodes.back() != hunk.nodes.front())
        same->nodes.push_back(hunk.nodes.front());
    else if (hunks.size() < repairHunksMax)
        hunks.push_back(std::move(hunk));
}

/// Removes the indentation that all lines of `hunk` share, because the guide is narrow.
void unindentHunk(RepairHunk& hunk)
{
    auto shared = std::string::npos;
    for (const auto* lines : {&hunk.removed, &hunk.added})
        for (const auto& line : *lines)
            shared = std::min(shared, line.find_first_not_of(' '));
    for (auto* lines : {&hunk.removed, &hunk.added})
        for (auto& line : *lines)
            line.erase(0, shared);
}

void addFileHunks(std::vector<RepairHunk>& hunks, const std::string& node, const std::string& path,
    const std::string& before, const std::string& after)
{
    const auto oldLines = splitAt(before, '\n'), newLines = splitAt(after, '\n');
    for (const auto& range : edit::findHunks(newLines, oldLines)) {
        RepairHunk hunk{.location = formatText(I18n::tr("%1, line %2"),
                            {path.substr(path.rfind('/') + 1), std::to_string(range.originalFrom + 1)}),
            .nodes = {node},
            .removed = {oldLines.begin() + range.originalFrom, oldLines.begin() + range.originalTo},
            .added = {newLines.begin() + range.from, newLines.begin() + range.to}};
        unindentHunk(hunk);
        addRepairHunk(hunks, std::move(hunk));
    }
}

std::vector<std::string> listMissingFlags(const NodeSpec& node, const NodeSpec& other)
{
    auto out = node.arguments;
    std::erase_if(out, [&](const std::string& flag) { return std::ranges::count(other.arguments, flag) > 0; });
    return out;
}

std::vector<RepairHunk> compareNodes(const std::vector<NodeSpec>& before, const std::vector<NodeSpec>& after)
{
    std::vector<RepairHunk> out;
    for (const auto& old : before) {
        const auto changed = std::ranges::find(after, old.name, &NodeSpec::name);
        if (changed == after.end())
            continue;
        for (const auto& [path, text] : old.files)
            if (const auto file = changed->files.find(path); file != changed->files.end() && file->second != text)
                addFileHunks(out, old.name, path, text, file->second);
        RepairHunk flags{.location = I18n::tr("Flags"),
            .nodes = {old.name},
            .removed = listMissingFlags(old, *changed),
            .added = listMissingFlags(*changed, old)};
        if (!flags.removed.empty() || !flags.added.empty())
            addRepairHunk(out, std::move(flags));
    }
    return out;
}

std::vector<std::string> describeRepairCommands(const std::vector<Action>& repair)
{
    std::vector<std::string> out;
    for (const auto& action : repair) {
        const auto& command = action.command;
        const auto* fault = faultNamed(command.fault);
        if (action.kind == Action::Kind::SilenceExpire)
            out.push_back(I18n::tr("expire the silence"));
        else if (fault != nullptr && !fault->plannedText.empty() && !changesConfiguration(command))
            out.push_back(formatText(I18n::tr(fault->plannedText.data()),
                {command.otherNode.empty() ? command.node + command.machineOrZone
                                           : formatText(I18n::tr("%1 and %2"), {command.node, command.otherNode})}));
    }
    return out;
}

std::string asCodeBlock(const std::string& code) { return "\n\n```\n" + code + "\n```"; }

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
    const auto pager = findPager(step);
    const auto& received = events.of(kind::notificationReceived);
    for (auto event = std::ranges::lower_bound(received, start->id, {}, &Event::id);
         event != received.end() && event->id < until && out.messages.size() < pagerMessagesMax; ++event)
        if (event->node == pager)
            out.messages.push_back({.alertName = field::alertName(*event),
                .isResolved = field::isResolved(*event),
                .after = event->at - start->at});
    return out;
}

bool hasNamedCause(const Evidence& evidence)
{
    const auto& answers = evidence.exercise().incident->answers;
    std::vector<std::string> given;
    std::ranges::transform(answers, std::back_inserter(given),
        [&](const Incident::Answer& answer) { return findFirstAnswer(answer.question, evidence); });
    const auto isRight = [](const std::string& choice, const Incident::Answer& answer) {
        return std::ranges::count(answer.choices, choice) > 0;
    };
    std::ranges::sort(given);
    do {
        if (std::ranges::equal(given, answers, isRight))
            return true;
    } while (std::ranges::next_permutation(given).found);
    return false;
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
            : report.outcome == Repaired                 ? I18n::tr("Repaired, but not named: %1")
                                                         : I18n::tr("The cause: %1"),
        {joined(report.faults, ". ", &IncidentFault::title)});
    report.answerVerdict = describeAnswers(report, evidence);
    const auto faultyNodes = withEditsOf(exercise.setup, incident.initialNodes);
    report.labRepair = {.hunks = compareNodes(faultyNodes, withEditsOf(incident.repair, faultyNodes)),
        .commands = describeRepairCommands(incident.repair)};
    if (report.outcome != GivenUp)
        report.ownRepair.hunks = compareNodes(faultyNodes, exercise.nodes);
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
        out += formatProofAndWarning(fault);
    return out;
}

} // namespace halab::lab
