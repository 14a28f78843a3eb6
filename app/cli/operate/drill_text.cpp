#include "cli/operate/drill_text.h"

#include "base/append_unique.h"
#include "base/clock_text.h"
#include "base/display_escape.h"
#include "base/edit/annotated_line.h"
#include "base/text.h"
#include "base/text_wrap.h"
#include "cli/operate/verdict_output.h"
#include "explain/cause_catalog.h"
#include "explain/teaching_exercise.h"
#include "lint/formats.h"
#include "lint/rule_table.h"
#include "verdict/judge.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace halab::app {

namespace {

using drill::DrillCell, drill::DrillFinding, drill::promises, drill::DrillReport, drill::DrillRow;
using lint::formatCompilerLocation;

std::string wrapSanitizedParagraph(const std::string& prefix, std::string_view text)
{
    return wrapWithPrefix(prefix, escapeLineForDisplay(text));
}

std::string formatQuotedLocation(const verdict::QuotedLocation& quoted)
{
    return "         " +
        escapeLineForDisplay(formatCompilerLocation(quoted.location) +
            (quoted.lineText.empty() ? "" : ": " + trimSpace(quoted.lineText))) +
        "\n";
}

std::string formatChangedLines(const verdict::DrillRepair& repair)
{
    std::string out;
    for (const auto& lines : repair.changedLines) {
        out += "         " + escapeLineForDisplay(formatCompilerLocation(lines.location)) + "\n";
        for (const auto& line : lines.before)
            out += "         - " + escapeLineForDisplay(line) + "\n";
        for (const auto& line : lines.after)
            out += "         + " + escapeLineForDisplay(line) + "\n";
    }
    return out;
}

std::string formatExerciseLine(std::string_view causeId)
{
    return wrapSanitizedParagraph("  Learn: ", explain::formatExerciseCommand(causeId));
}

/// Returns the label of the advice. Only advice that the drill has run with success is said to help.
const char* adviceLabel(const verdict::RootCause& cause)
{
    if (!cause.repair)
        return "  Maybe: ";
    return cause.isAdviceProven() ? "  Helps: " : "  Fails: ";
}

std::string formatCause(const verdict::RootCause& cause)
{
    return wrapSanitizedParagraph("  Why:   ", cause.explanation.text) +
        joined(cause.locations, "", formatQuotedLocation) + wrapSanitizedParagraph(adviceLabel(cause), cause.advice) +
        (cause.repair
                ? formatChangedLines(*cause.repair) + wrapSanitizedParagraph("         ", cause.repair->resultText)
                : "");
}

/// Returns the command that opens a finding's recording: "halab findings/once-nothing.halab (the story begins at
/// 03:51)".
std::string formatReplayCommand(const DrillOutput& output, std::size_t finding)
{
    const auto from = formatRoundedClock(output.result.report.findings[finding].storyStart);
    return "halab " + escapeLineForDisplay(output.recordingPaths.at(finding)) + " (the timeline begins at " + from +
        ")";
}

std::string formatRecordingLine(const DrillOutput& output, std::size_t finding)
{
    return output.recordingPaths.contains(finding) ? "  Watch: " + formatReplayCommand(output, finding) + "\n" : "";
}

/// Formats findings that share a cause. The text has the timeline of the first finding, then the cause, and then one
/// line for each other finding.
std::string formatFindingGroup(const DrillOutput& output, const std::vector<std::size_t>& group)
{
    const auto& findings = output.result.report.findings;
    const DrillFinding& first = findings[group.front()];
    std::string out = wrapSanitizedParagraph("", drill::describeFinding(first) + " [" + first.id + "]");
    for (const auto& line : first.story)
        out += wrapSanitizedParagraph("  " + formatRoundedClock(line.at) + "  ", line.text);
    if (const auto* cause = output.result.causeOf(group.front()))
        out += formatCause(*cause) + formatExerciseLine(cause->keyword);
    out += formatRecordingLine(output, group.front());
    for (std::size_t i = 1; i < group.size(); ++i)
        out += wrapSanitizedParagraph(
                   "  Also:  ", drill::describeFinding(findings[group[i]]) + " [" + findings[group[i]].id + "]") +
            formatRecordingLine(output, group[i]);
    return out;
}

/// Returns the first `count` lines of `text`, each cut to the width of the report. An ellipsis marks each cut.
std::string clipLines(const std::string& text, std::size_t count)
{
    constexpr int columns = wrapColumnsMax;
    count = (count * wrapColumnsMax + wrapColumns() - 1) / wrapColumns(); // a narrow terminal shows as much text
    auto lines = edit::splitLines(text);
    if (lines.size() > count) {
        lines.resize(count);
        lines.back() += " …";
    }
    return joined(lines, "", [](const std::string& line) {
        const bool fits = edit::byteOffsetOfColumn(line, columns + 1) == line.size();
        return (fits ? line : line.substr(0, edit::byteOffsetOfColumn(line, columns)) + "…") + "\n";
    });
}

/// Drops leading folders from a long path, so that the file's name and line stay within the width of the report.
void shortenPath(std::string& path)
{
    constexpr std::size_t lengthMax = 72;
    if (const auto slash = path.size() > lengthMax ? path.find('/', path.size() - lengthMax / 2) : std::string::npos;
        slash != std::string::npos)
        path.replace(0, slash, "…");
}

std::optional<verdict::RootCause> withShortPaths(const verdict::RootCause* cause)
{
    if (cause == nullptr)
        return std::nullopt;
    verdict::RootCause out = *cause;
    for (auto& quoted : out.locations)
        shortenPath(quoted.location.file);
    for (std::size_t i = 0; out.repair && i < out.repair->changedLines.size(); ++i)
        shortenPath(out.repair->changedLines[i].location.file);
    return out;
}

std::size_t countReportLines(const std::string& text)
{
    return static_cast<std::size_t>(std::ranges::count(text, '\n'));
}

/// Lists as many of `ids` as fit into `linesMax` lines, and counts the rest. Users copy IDs, so none is cut.
std::string formatIdList(
    const std::string& prefix, const std::vector<std::string>& ids, const char* separator, std::size_t linesMax)
{
    std::string out;
    for (std::size_t count = 1; count <= ids.size(); ++count) {
        const std::string rest = count == ids.size() ? "" : " and " + std::to_string(ids.size() - count) + " more";
        std::string longer = wrapSanitizedParagraph(prefix, joined(std::span(ids).first(count), separator) + rest);
        if (count > 1 && countReportLines(longer) > linesMax)
            break;
        out = std::move(longer);
    }
    return out;
}

/// Formats a cause in at most `linesMax` lines. A repair is shown only if it worked.
std::string formatBriefCause(const verdict::RootCause& cause, std::size_t linesMax)
{
    std::string out;
    for (std::size_t paragraphLines = 3; paragraphLines > 0; --paragraphLines) {
        const auto paragraph = [&](const std::string& prefix, const std::string& text) {
            return clipLines(wrapSanitizedParagraph(prefix, text), paragraphLines);
        };
        out = paragraph("  Why:   ", cause.explanation.text);
        out += cause.locations.empty() ? "" : formatQuotedLocation(cause.locations.front());
        out += paragraph(adviceLabel(cause), cause.advice);
        if (cause.isAdviceProven()) {
            const std::string change =
                paragraph("  Tried: ", cause.repair->resultText) + formatChangedLines(*cause.repair);
            out += countReportLines(out + change) <= linesMax || !cause.repair->hasEdits()
                ? change
                : paragraph("  Tried: ", "--verbose shows a change. " + cause.repair->resultText);
        }
        if (countReportLines(out) <= linesMax)
            break;
    }
    return clipLines(out, linesMax);
}

/// Formats findings that share a cause in at most 12 lines. Those of the worst cause also name the exercise.
std::string formatBriefFindingGroup(const DrillOutput& output, const std::vector<std::size_t>& group, bool isWorst)
{
    constexpr std::size_t linesMax = 12, causeLinesMin = 4;
    const auto& findings = output.result.report.findings;
    const DrillFinding& first = findings[group.front()];
    std::vector<std::string> otherIds;
    otherIds.reserve(group.size());
    for (const std::size_t i : std::span(group).subspan(1))
        otherIds.push_back("[" + findings[i].id + "]");
    const std::string head = wrapSanitizedParagraph("", drill::describeFinding(first) + " [" + first.id + "]");
    const std::string tail = formatIdList("  Also:  ", otherIds, " ", 3) + formatRecordingLine(output, group.front());
    const std::size_t causeLines = linesMax - std::min(countReportLines(head + tail), linesMax - causeLinesMin);
    const auto cause = withShortPaths(output.result.causeOf(group.front()));
    return head + (cause ? formatBriefCause(*cause, causeLines) : "") +
        (cause && isWorst ? formatExerciseLine(cause->keyword) : "") + tail;
}

/// Formats who gets which alerts when nothing fails.
std::string formatDeliveryTable(const DrillOutput& output)
{
    constexpr std::size_t briefRowsMax = 8, titleWidthMax = 40, countWidth = 11;
    const auto& all = output.result.report.deliveries;
    const auto rows = std::span(all).first(output.isVerbose ? all.size() : std::min(all.size(), briefRowsMax));
    std::size_t width = 0;
    for (const auto& row : rows)
        width = std::max(width, std::min(distinctTitleOf(row, all).size(), titleWidthMax));
    const auto padded = [](const std::string& text, std::size_t size) {
        return padText(text + "  ", static_cast<int>(size));
    };
    std::string out = rows.empty() ? "" : "\nWho gets what when nothing fails:\n";
    for (const auto& row : rows) {
        std::string title = escapeLineForDisplay(distinctTitleOf(row, all));
        if (title.size() > titleWidthMax)
            out += clipLines("  " + std::exchange(title, {}), 1);
        const std::string lines = wrapSanitizedParagraph(
            "  " + padded(title, width + 2) + padded(describeRuleCount(row), countWidth), describeOutcomes(row));
        out += output.isVerbose ? lines + wrapSanitizedParagraph("      ", joined(row.rules)) : clipLines(lines, 3);
    }
    return rows.size() == all.size() ? out : out + "  and " + std::to_string(all.size() - rows.size()) + " more\n";
}

std::string formatVerdictCell(const DrillCell& cell)
{
    const auto textOr = [&](const char* fallback) {
        return cell.text.empty() ? fallback : escapeLineForDisplay(cell.text);
    };
    switch (cell.verdict) {
    case DrillCell::Verdict::Waiting:
        return "?";
    case DrillCell::Verdict::NotEvaluated:
        return textOr("-");
    case DrillCell::Verdict::Kept:
        return textOr("kept");
    case DrillCell::Verdict::Unavoidable:
        return "(" + textOr("broken") + ")";
    case DrillCell::Verdict::Broken:
        break;
    }
    return "!" + textOr("broken");
}

/// Formats the drill's verdicts as a table, with a row per failure and a column per promise (a guarantee that the drill
/// tests). The failure's name comes last, since it can have any length. Pairs of failures are numerous, so they are
/// listed only if they break a promise.
std::string formatVerdictTable(const DrillReport& report)
{
    std::vector<std::array<std::string, promises.size() + 1>> lines(1);
    std::ranges::transform(
        promises, lines.front().begin(), [](auto promise) { return std::string(keywordOf(promise)); });
    lines.front().back() = "if this fails";
    std::size_t otherPairs = 0;
    for (const DrillRow& row : report.rows) {
        if (row.section == DrillRow::Section::Pairs &&
            !std::ranges::contains(row.cells, DrillCell::Verdict::Broken, &DrillCell::verdict)) {
            otherPairs += row.runsDone > 0 ? 1 : 0;
        } else if (row.runsDone > 0) {
            std::ranges::transform(row.cells, lines.emplace_back().begin(), formatVerdictCell);
            lines.back().back() = escapeLineForDisplay(row.title);
        }
    }
    if (lines.size() == 1)
        return {};
    for (std::size_t column = 0; column < promises.size(); ++column) {
        std::size_t width = 0;
        for (const auto& line : lines)
            width = std::max(width, line.at(column).size());
        for (auto& line : lines)
            line.at(column).resize(width, ' ');
    }
    std::string out = "\n";
    for (const auto& line : lines)
        out += joined(line, "  ") + "\n";
    if (otherPairs > 0)
        out +=
            "Other pairs of failures that were tried: " + std::to_string(otherPairs) + ". --format=json lists them.\n";
    return out + "The worst found. !broken: a configuration can prevent it. (broken): none can. -: not judged.\n";
}

std::string formatBulletList(const std::string& title, const std::vector<std::string>& sentences)
{
    std::string out = sentences.empty() ? "" : "\n" + title + ":\n";
    for (const auto& sentence : sentences)
        out += wrapSanitizedParagraph("  - ", sentence);
    return out;
}

std::vector<std::string> listCaveats(const DrillOutput& output)
{
    const DrillReport& report = output.result.report;
    return output.isVerbose ? describeCaveats(report, report.doubts.size()) : describeCaveats(report);
}

std::string formatRows(const drill::ClusterVerdict& verdict)
{
    return verdict.rows.empty() ? "" : "\n" + joined(formatVerdictRows(verdict), "\n") + "\n";
}

/// Returns a paragraph for each problem, the worst first.
std::vector<std::string> formatProblems(const DrillOutput& output)
{
    const auto& findings = output.result.report.findings;
    auto groups = groupOpenFindings(output);
    std::vector<std::string> singleReplicas;
    std::erase_if(groups, [&](const std::vector<std::size_t>& group) {
        const auto* cause = output.result.causeOf(group.front());
        const bool isSingle = !output.isVerbose && cause != nullptr && cause->keyword == lint::singleReplica.id;
        if (isSingle)
            appendUnique(singleReplicas, cause->explanation.subjects.front());
        return isSingle;
    });
    std::ranges::stable_sort(groups, {}, [&](const std::vector<std::size_t>& group) {
        return std::pair(!findings[group.front()].isLossToday(), findings[group.front()].promise);
    });
    // Only alerts that are lost today are worse than a single replica.
    const bool isSingleWorst = !singleReplicas.empty() && (groups.empty() || !findings[groups[0][0]].isLossToday());
    std::vector<std::string> texts;
    texts.reserve(groups.size() + 1);
    for (const auto& group : groups)
        texts.push_back(output.isVerbose ? formatFindingGroup(output, group)
                                         : formatBriefFindingGroup(output, group, texts.empty() && !isSingleWorst));
    if (!singleReplicas.empty())
        texts.insert(texts.begin() + (isSingleWorst ? 0 : 1),
            wrapSanitizedParagraph(
                "", "Single replicas, so that one failure loses alerts: " + joined(singleReplicas) + ".") +
                (isSingleWorst ? formatExerciseLine(lint::singleReplica.id) : ""));
    return texts;
}

std::string formatAcceptedIds(const DrillOutput& output)
{
    std::vector<std::string> ids;
    ids.reserve(output.acceptanceReasons.size());
    for (const auto& [index, reason] : output.acceptanceReasons)
        ids.push_back(output.result.report.findings[index].id);
    return ids.empty() ? "" : "\n" + formatIdList("Accepted in " + output.acceptFileName + ": ", ids, ", ", 2);
}

/// Returns the sentences that follow the verdict: how much was tried, and how much was found.
std::string formatScopeAndCounts(
    const DrillOutput& output, const drill::ClusterVerdict& verdict, std::size_t problemCount)
{
    std::string out = verdict.rows.empty() ? "" : verdict.scope;
    if (problemCount > 1)
        out += " " + std::to_string(problemCount) + " problems are listed above, the worst last.";
    if (verdict.adviceCount > 0 && !verdict.rows.empty())
        out += " halab check has more advice (" + std::to_string(verdict.adviceCount) + ").";
    return trimSpace(out + (output.isVerbose ? "" : " --verbose lists what was assumed and not tried."));
}

} // namespace

std::vector<std::vector<std::size_t>> groupOpenFindings(const DrillOutput& output)
{
    std::vector<std::vector<std::size_t>> out;
    for (drill::VerdictProblem& problem : verdict::makeVerdict(output.result).problems)
        if (problem.tone == drill::VerdictTone::Error)
            out.push_back(std::move(problem.findingIndices));
    return out;
}

std::string formatRunCounts(const DrillOutput& output)
{
    const DrillReport& report = output.result.report;
    const auto& options = output.options;
    std::string out = output.isInterrupted ? "Interrupted after " : "";
    out += std::to_string(report.runsDone) + " of " + std::to_string(report.runs) + " simulated runs";
    if (options.shards > 1)
        out += ", shard " + std::to_string(options.shard) + "/" + std::to_string(options.shards);
    return out + ", seed " + std::to_string(options.seed) + ".";
}

std::vector<std::pair<std::string, std::vector<std::string>>> collectNoteSections(const DrillOutput& output)
{
    const DrillReport& report = output.result.report;
    std::vector<std::string> accepted, unavoidable;
    for (std::size_t i = 0; i < report.findings.size(); ++i) {
        const DrillFinding& finding = report.findings[i];
        const auto watch = output.recordingPaths.contains(i) ? " Watch: " + formatReplayCommand(output, i) : "";
        if (finding.isUnavoidable())
            unavoidable.push_back(drill::describeFinding(finding) + " " + describeExemption(finding.exemption) + watch);
        else if (output.acceptanceReasons.contains(i))
            accepted.push_back(
                drill::describeFinding(finding) + " [" + finding.id + "] " + output.acceptanceReasons.at(i) + watch);
    }
    return {{"Accepted in " + output.acceptFileName, accepted}, {"Expected of any pair", unavoidable},
        {"Assumed", report.assumptions}};
}

std::string formatDrillVerdict(const DrillOutput& output)
{
    const DrillReport& report = output.result.report;
    return wrapSanitizedParagraph("", report.headline) + joined(listCaveats(output), "", [](const std::string& caveat) {
        return wrapSanitizedParagraph("  - ", caveat);
    }) + wrapSanitizedParagraph("", report.summary);
}

std::string formatDrillFooter(const DrillOutput& output)
{
    std::string out;
    for (const auto& [title, sentences] : collectNoteSections(output))
        out += formatBulletList(title, sentences);
    return out + formatBulletList("Not tried", output.result.report.notTested) + "\n" + formatRunCounts(output) + "\n";
}

std::string renderDrillText(const DrillOutput& output)
{
    const DrillReport& report = output.result.report;
    const drill::ClusterVerdict verdict = verdict::makeVerdict(output.result);
    const auto problems = formatProblems(output);
    std::string out = formatDeliveryTable(output) +
        (output.isVerbose ? formatVerdictTable(report) + formatDrillFooter(output) : formatAcceptedIds(output));
    for (std::size_t i = problems.size(); i > 1; --i)
        out += "\n" + problems[i - 1];
    // The answer comes last, where a small terminal still shows it.
    out += formatBulletList("Keep in mind", listCaveats(output)) + formatRows(verdict) +
        (problems.empty() ? "" : "\n" + problems.front()) + "\n" +
        wrapSanitizedParagraph("", trimSpace(report.headline + " " + report.summary)) +
        wrapSanitizedParagraph("", formatScopeAndCounts(output, verdict, problems.size()));
    return out.substr(out.find_first_not_of('\n'));
}

} // namespace halab::app
