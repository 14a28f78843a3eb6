#include "cli/drill_output.h"

#include "base/json.h"
#include "base/text.h"
#include "base/visible.h"
#include "check/formats.h"
#include "cli/lab_play.h"
#include "explain/cause_catalog.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

namespace drill_output {

using deploy::lint::compilerPlace;
using lab::drill::Cell, lab::drill::Finding, lab::drill::promises, lab::drill::Report, lab::drill::Row;

/// Returns the indexes of the avoidable findings that are not accepted, grouped by cause.
std::vector<std::vector<std::size_t>> openFindings(const DrillOutput& output)
{
    const auto& drilled = output.drilled;
    std::vector<std::vector<std::size_t>> out;
    for (std::size_t i = 0; i < drilled.report.findings.size(); ++i) {
        if (drilled.report.findings[i].isUnavoidable() || output.accepted.contains(i))
            continue;
        const auto* cause = drilled.causeOf(i);
        const auto same = std::ranges::find_if(
            out, [&](const auto& others) { return cause != nullptr && drilled.causeOf(others.front()) == cause; });
        (same == out.end() ? out.emplace_back() : *same).push_back(i);
    }
    return out;
}

std::int64_t secondsOf(Duration span) { return std::chrono::round<std::chrono::seconds>(span).count(); }

std::string clockText(Duration at)
{
    const auto twoDigits = [](std::int64_t number) { return (number < 10 ? "0" : "") + std::to_string(number); };
    return twoDigits(secondsOf(at) / 60) + ":" + twoDigits(secondsOf(at) % 60);
}

std::string paragraph(const std::string& head, std::string_view text)
{
    return deploy::lint::wrappedLines(head, visibleLine(text));
}

/// Returns a sentence such as "If prometheus-1 is killed: The receiver pager does not get the alert DiskFull."
std::string sentenceOf(const Finding& finding)
{
    if (finding.run.failures.empty())
        return "Without any failure: " + finding.headline;
    const std::string failures = textOf(finding.run.failures);
    if (finding.headline.find(failures) != std::string::npos)
        return finding.headline;
    return "If " + failures + (finding.isAfterwards ? ", and that ends: " : ": ") + finding.headline;
}

std::string runsSentence(const DrillOutput& output)
{
    const Report& report = output.drilled.report;
    const auto& options = output.options;
    std::string out = output.isInterrupted ? "Interrupted after " : "";
    out += std::to_string(report.runsDone) + " of " + std::to_string(report.runs) + " simulated runs";
    if (options.shards > 1)
        out += ", shard " + std::to_string(options.shard) + "/" + std::to_string(options.shards);
    return out + ", seed " + std::to_string(options.seed) + ".";
}

std::string causeText(const deploy::Cause& cause)
{
    std::string out = paragraph("  Why:   ", cause.why);
    for (const auto& [place, line] : cause.places)
        out += "         " + visibleLine(compilerPlace(place) + (line.empty() ? "" : ": " + trimSpace(line))) + "\n";
    out += paragraph("  Helps: ", cause.helps);
    if (!cause.repair)
        return out;
    for (const auto& lines : cause.repair->lines) {
        out += "         " + visibleLine(compilerPlace(lines.place)) + "\n";
        for (const auto& line : lines.before)
            out += "         - " + visibleLine(line) + "\n";
        for (const auto& line : lines.after)
            out += "         + " + visibleLine(line) + "\n";
    }
    return out + paragraph("         ", cause.repair->tried);
}

/// Returns the command that opens a finding's recording: "halab findings/once-nothing.halab (the story begins at
/// 03:51)".
std::string watchText(const DrillOutput& output, std::size_t finding)
{
    const auto from = clockText(output.drilled.report.findings[finding].storyBegins);
    return "halab " + visibleLine(output.recordings.at(finding)) + " (the story begins at " + from + ")";
}

std::string recordingText(const DrillOutput& output, std::size_t finding)
{
    return output.recordings.contains(finding) ? "  Watch: " + watchText(output, finding) + "\n" : "";
}

/// Formats findings that share a cause: the story of the first one, the cause, and one line for each of the others.
std::string findingsText(const DrillOutput& output, const std::vector<std::size_t>& alike)
{
    const auto& findings = output.drilled.report.findings;
    const Finding& first = findings[alike.front()];
    std::string out = paragraph("", sentenceOf(first) + " [" + first.id + "]");
    for (const auto& line : first.story)
        out += paragraph("  " + clockText(line.at) + "  ", line.text);
    if (const auto* cause = output.drilled.causeOf(alike.front()))
        out += causeText(*cause);
    out += recordingText(output, alike.front());
    for (std::size_t i = 1; i < alike.size(); ++i)
        out += paragraph("  Also:  ", sentenceOf(findings[alike[i]]) + " [" + findings[alike[i]].id + "]") +
            recordingText(output, alike[i]);
    return out;
}

std::string cellText(const Cell& cell)
{
    const auto word = [&](const char* otherwise) { return cell.text.empty() ? otherwise : visibleLine(cell.text); };
    switch (cell.verdict) {
    case Cell::Verdict::Waiting:
        return "?";
    case Cell::Verdict::NotJudged:
        return word("-");
    case Cell::Verdict::Kept:
        return word("kept");
    case Cell::Verdict::Unavoidable:
        return "(" + word("broken") + ")";
    case Cell::Verdict::Broken:
        break;
    }
    return "!" + word("broken");
}

/// Formats the table of verdicts by failure and promise. The failure is the last column, since it can have any length.
/// Pairs of failures are numerous, so they are listed only if they break a promise.
std::string tableText(const Report& report)
{
    std::vector<std::array<std::string, promises.size() + 1>> lines(1);
    std::ranges::transform(promises, lines.front().begin(), [](auto one) { return std::string(wordOf(one)); });
    lines.front().back() = "if this fails";
    std::size_t otherPairs = 0;
    for (const Row& row : report.rows) {
        if (row.section == Row::Section::Pairs &&
            std::ranges::count(row.cells, Cell::Verdict::Broken, &Cell::verdict) == 0) {
            otherPairs += row.runsDone > 0 ? 1 : 0;
        } else if (row.runsDone > 0) {
            std::ranges::transform(row.cells, lines.emplace_back().begin(), cellText);
            lines.back().back() = visibleLine(row.title);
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

std::string listText(const std::string& title, const std::vector<std::string>& sentences)
{
    std::string out = sentences.empty() ? "" : "\n" + title + ":\n";
    for (const auto& sentence : sentences)
        out += paragraph("  - ", sentence);
    return out;
}

/// Returns titled lists of the accepted findings, the unavoidable findings and the drill's assumptions.
std::vector<std::pair<std::string, std::vector<std::string>>> notesOf(const DrillOutput& output)
{
    const Report& report = output.drilled.report;
    std::vector<std::string> accepted, unavoidable;
    for (std::size_t i = 0; i < report.findings.size(); ++i) {
        const Finding& one = report.findings[i];
        const auto watch = output.recordings.contains(i) ? " Watch: " + watchText(output, i) : "";
        if (one.isUnavoidable())
            unavoidable.push_back(sentenceOf(one) + " " + reasonOf(one.excuse) + watch);
        else if (output.accepted.contains(i))
            accepted.push_back(sentenceOf(one) + " [" + one.id + "] " + output.accepted.at(i) + watch);
    }
    return {{"Accepted in .halab.yaml", accepted}, {"No configuration can prevent", unavoidable},
        {"Assumed", report.assumed}};
}

std::string verdictText(const Report& report) { return paragraph("", report.headline) + paragraph("", report.summary); }

/// Formats the end of the report: the notes, what was not tried, and the run counts.
std::string limitsText(const DrillOutput& output)
{
    std::string out;
    for (const auto& [title, sentences] : notesOf(output))
        out += listText(title, sentences);
    return out + listText("Not tried", output.drilled.report.notTried) + "\n" + runsSentence(output) + "\n";
}

std::string asText(const DrillOutput& output)
{
    std::string out = verdictText(output.drilled.report);
    for (const auto& alike : openFindings(output))
        out += "\n" + findingsText(output, alike);
    return out + tableText(output.drilled.report) + limitsText(output);
}

void writeTexts(json::Writer& out, std::string_view key, const std::vector<std::string>& texts)
{
    out.key(key).beginArray();
    for (const std::string& text : texts)
        out.string(text);
    out.endArray();
}

void writeFailures(json::Writer& out, const std::vector<lab::drill::Failure>& failures)
{
    out.key("failures").beginArray();
    for (const auto& one : failures)
        out.beginObject()
            .field("kind", wordOf(one.kind))
            .field("what", whatOf(one))
            .field("text", textOf(one))
            .endObject();
    out.endArray();
}

void writeCause(json::Writer& out, const deploy::Cause& cause)
{
    out.field("cause", cause.keyword).field("cause_name", explain::canonicalCauseName(cause.keyword));
    out.field("why", cause.why).field("helps", cause.helps).key("places").beginArray();
    for (const auto& [place, line] : cause.places)
        out.beginObject().field("file", place.file).field("line", place.line).field("text", line).endObject();
    out.endArray();
    if (!cause.repair)
        return;
    out.key("repair").beginObject().field("works", cause.repair->works).field("tried", cause.repair->tried);
    out.key("changes").beginArray();
    for (const auto& lines : cause.repair->lines) {
        out.beginObject().field("file", lines.place.file).field("line", lines.place.line);
        writeTexts(out, "before", lines.before);
        writeTexts(out, "after", lines.after);
        out.endObject();
    }
    out.endArray().endObject();
}

void writeFinding(json::Writer& out, const DrillOutput& output, std::size_t index)
{
    const Finding& one = output.drilled.report.findings[index];
    out.beginObject().field("id", one.id).field("promise", wordOf(one.promise));
    out.field("unavoidable", one.isUnavoidable()).field("message", one.headline).field("afterwards", one.isAfterwards);
    writeFailures(out, one.run.failures);
    writeTexts(out, "alerts", one.alerts);
    writeTexts(out, "receivers", one.receivers);
    out.key("story").beginArray();
    for (const auto& line : one.story)
        out.beginObject()
            .field("seconds", secondsOf(line.at))
            .field("text", line.text)
            .field("harm", line.isHarm)
            .endObject();
    out.endArray();
    if (one.isUnavoidable())
        out.field("cause", wordOf(one.excuse))
            .field("cause_name", wordOf(one.excuse))
            .field("why", reasonOf(one.excuse));
    else if (const auto* cause = output.drilled.causeOf(index))
        writeCause(out, *cause);
    if (output.accepted.contains(index))
        out.field("reason", output.accepted.at(index));
    if (output.recordings.contains(index))
        out.field("recording", output.recordings.at(index)).field("storyBegins", secondsOf(one.storyBegins));
    out.endObject();
}

void writeRow(json::Writer& out, const Report& report, const Row& row)
{
    static constexpr std::array verdicts{"not-tried", "not-judged", "kept", "unavoidable", "broken"};
    writeFailures(out.beginObject(), row.failures);
    out.key("runs")
        .unsignedInteger(row.runs)
        .key("runsDone")
        .unsignedInteger(row.runsDone)
        .key("promises")
        .beginObject();
    for (const auto promise : promises) {
        const Cell& cell = row.cells.at(indexOf(promise));
        out.key(wordOf(promise)).beginObject().field("verdict", verdicts.at(static_cast<std::size_t>(cell.verdict)));
        out.field("text", cell.text).field("seconds", secondsOf(cell.span));
        if (cell.finding)
            out.field("finding", report.findings.at(*cell.finding).id);
        out.endObject();
    }
    out.endObject().endObject();
}

std::string asJson(const DrillOutput& output)
{
    static constexpr std::array outcomes{"nothing-found", "broken", "not-judged"};
    const Report& report = output.drilled.report;
    const auto& options = output.options;
    json::Writer out;
    out.beginObject().field("version", 1).field("outcome", outcomes.at(static_cast<std::size_t>(output.exitCode())));
    out.field("headline", report.headline).field("summary", report.summary).field("complete", report.isComplete);
    out.key("runs").unsignedInteger(report.runs).key("runsDone").unsignedInteger(report.runsDone);
    out.key("options").beginObject().field("failures", options.failures).field("within", secondsOf(options.within));
    out.key("seed").unsignedInteger(options.seed).key("shard").unsignedInteger(options.shard);
    out.key("shards").unsignedInteger(options.shards).endObject();
    for (const bool areAccepted : {false, true}) {
        out.key(areAccepted ? "accepted" : "findings").beginArray();
        for (std::size_t i = 0; i < report.findings.size(); ++i)
            if (output.accepted.contains(i) == areAccepted)
                writeFinding(out, output, i);
        out.endArray();
    }
    out.key("rows").beginArray();
    for (const Row& row : report.rows)
        writeRow(out, report, row);
    writeTexts(out.endArray(), "assumed", report.assumed);
    writeTexts(out, "notTried", report.notTried);
    return out.endObject().take() + "\n";
}

/// Returns the promise named `id` as a lint rule, which is what code-scanning formats expect.
const deploy::lint::Rule* promiseRule(std::string_view id)
{
    static const auto meanings = [] {
        std::array<std::string, promises.size()> out;
        std::ranges::transform(promises, out.begin(), lab::drill::meaningOf);
        return out;
    }();
    static const auto rules = [] {
        std::array<deploy::lint::Rule, promises.size()> out;
        for (const auto promise : promises)
            out.at(indexOf(promise)) = {.id = wordOf(promise),
                .severity = deploy::lint::Severity::Error,
                .found = meanings.at(indexOf(promise)),
                .happens = "A simulated run broke this promise.",
                .fix = "halab drill --save FOLDER writes a recording of that run.",
                .evidence = {}};
        return out;
    }();
    return &rules.at(indexOf(*lab::drill::promiseNamed(id)));
}

/// Converts the drill result to the common input of the SARIF, GitHub and JUnit writers.
deploy::lint::Listing listingOf(const DrillOutput& output)
{
    const Report& report = output.drilled.report;
    const bool isJudged = output.exitCode() != exitUnknown;
    deploy::lint::Listing out{.tool = "halab drill",
        .findings = {},
        .ruleOf = promiseRule,
        .done = "tried",
        .notes = {trimSpace(report.headline + " " + report.summary), runsSentence(output)},
        .summary = verdictText(report) + limitsText(output),
        .passed = isJudged ? "all failures that were tried" : "nothing could be judged",
        .isJudged = isJudged};
    for (const auto& alike : openFindings(output)) {
        const auto* cause = output.drilled.causeOf(alike.front());
        const auto told = [&](std::size_t i) {
            return sentenceOf(report.findings[i]) + " [" + report.findings[i].id + "]";
        };
        const auto tried = cause != nullptr && cause->repair ? cause->repair->tried : "";
        out.findings.push_back({.rule = std::string(wordOf(report.findings[alike.front()].promise)),
            .severity = deploy::lint::Severity::Error,
            .place = cause != nullptr && !cause->places.empty() ? cause->places.front().place : output.place,
            .message = joined(alike, " ", told),
            .fix = cause == nullptr ? "" : trimSpace(cause->why + " " + cause->helps + " " + tried),
            .repair = {}});
    }
    for (const auto& [title, sentences] : notesOf(output))
        for (const auto& sentence : sentences)
            out.notes.push_back(title + ": " + sentence);
    for (const auto& sentence : report.notTried)
        out.limits.push_back({.place = {}, .name = sentence, .text = sentence});
    return out;
}

} // namespace drill_output

int DrillOutput::exitCode() const
{
    const auto& report = drilled.report;
    if (report.outcome == lab::drill::Report::Outcome::NotJudged)
        return exitUnknown;
    if (!drill_output::openFindings(*this).empty())
        return exitFail;
    return isInterrupted || report.notifiesNobody ? exitUnknown : exitPass;
}

std::string DrillOutput::printed(std::string_view format) const
{
    if (format == "text")
        return drill_output::asText(*this);
    if (format == "json")
        return drill_output::asJson(*this);
    const auto listing = drill_output::listingOf(*this);
    return format == "sarif" ? sarifOf(listing) : format == "github" ? githubOf(listing) : junitOf(listing);
}

} // namespace halab::app
