#include "lint/formats.h"

#include "base/append_unique.h"
#include "base/display_escape.h"
#include "base/html.h"
#include "base/i18n.h"
#include "base/json.h"
#include "base/text.h"
#include "base/text_wrap.h"
#include "base/url.h"
#include "explain/teaching_exercise.h"
#include "lint/rule_table.h"

#include <algorithm>
#include <map>

namespace halab::lint {

namespace {

/// Doubles the braces of a message, because single ones mark placeholders (SARIF 2.1.0, section 3.11.5).
std::string escapeSarifMessage(std::string_view message)
{
    std::string text(message);
    replaceAll(text, "{", "{{");
    replaceAll(text, "}", "}}");
    return text;
}

void writeSarifRegion(json::Writer& out, const SourceLocation& location, std::string_view text)
{
    const int column = std::max(location.column, 1);
    out.beginObject().field("startLine", std::max(location.line, 1)).field("startColumn", column);
    const auto characterCount = std::ranges::count_if(text, [](unsigned char c) { return (c & 0xC0) != 0x80; });
    out.field("endColumn", column + static_cast<int>(characterCount)).endObject();
}

void writeSarifArtifactLocation(json::Writer& out, const SourceLocation& location)
{
    out.key("artifactLocation").beginObject().field("uri", escapePath(location.file)).endObject();
}

/// Writes the finding's repair as a SARIF fix that an editor can apply automatically.
void writeSarifFix(json::Writer& out, const CheckFinding& finding)
{
    out.key("fixes").beginArray().beginObject();
    out.key("description").beginObject().field("text", escapeSarifMessage(finding.fix)).endObject();
    out.key("artifactChanges").beginArray().beginObject();
    writeSarifArtifactLocation(out, finding.repair->location);
    out.key("replacements").beginArray().beginObject().key("deletedRegion");
    writeSarifRegion(out, finding.repair->location, finding.repair->before);
    out.key("insertedContent").beginObject().field("text", finding.repair->after).endObject();
    out.endObject().endArray().endObject().endArray().endObject().endArray();
}

std::string_view sarifLevel(Severity severity) { return severity == Severity::Hint ? "note" : severityName(severity); }

void writeSarifRules(json::Writer& out, const std::vector<const LintRule*>& usedRules)
{
    out.key("rules").beginArray();
    for (const LintRule* rule : usedRules) {
        const auto evidence = evidenceUrls(*rule);
        out.beginObject().field("id", rule->id);
        out.key("shortDescription").beginObject().field("text", escapeSarifMessage(rule->description)).endObject();
        out.key("fullDescription").beginObject().field("text", escapeSarifMessage(rule->consequence)).endObject();
        out.key("help").beginObject().field("text", escapeSarifMessage(rule->fix)).endObject();
        if (!evidence.empty())
            out.field("helpUri", evidence.front());
        out.key("defaultConfiguration")
            .beginObject()
            .field("level", sarifLevel(rule->severity))
            .endObject()
            .endObject();
    }
    out.endArray();
}

/// Escapes `text` for a GitHub Actions workflow command. Line breaks are escaped because they would end the command. If
/// `isProperty` is true, colons and commas are escaped too, because they would end the property value.
std::string escapeGithubCommand(std::string_view text, bool isProperty)
{
    const std::map<char, std::string_view> escapes{{'%', "%25"}, {'\r', "%0D"}, {'\n', "%0A"}};
    std::string out;
    for (const char c : escapeForDisplay(text)) {
        const auto escape = escapes.find(c);
        if (escape != escapes.end())
            out += escape->second;
        else if (isProperty && (c == ':' || c == ','))
            out += c == ':' ? "%3A" : "%2C";
        else
            out += c;
    }
    return out;
}

/// Returns the gaps (unknown or assumed facts) of `coverage`, with duplicates merged. Duplicates have the reason
/// Unknown and the same text. A merged gap lists the servers and rules of all its duplicates. It keeps the first
/// location, or has no location if the duplicates are in different files.
std::vector<CheckCoverage::UncheckedGap> mergeDuplicateGaps(const CheckCoverage& coverage)
{
    std::vector<CheckCoverage::UncheckedGap> out;
    for (const auto& unchecked : coverage.gaps) {
        const auto duplicate = std::ranges::find_if(out, [&](const CheckCoverage::UncheckedGap& other) {
            return unchecked.listed.gap.reason == deploy::Gap::Reason::Unknown &&
                other.listed.gap.text == unchecked.listed.gap.text && !unchecked.listed.servers.empty();
        });
        if (duplicate == out.end()) {
            out.push_back(unchecked);
            continue;
        }
        for (const std::string& server : unchecked.listed.servers)
            appendUnique(duplicate->listed.servers, server);
        for (const std::string& rule : unchecked.rules)
            appendUnique(duplicate->rules, rule);
        if (duplicate->listed.gap.location.file != unchecked.listed.gap.location.file)
            duplicate->listed.gap.location = {};
    }
    return out;
}

/// Returns the missing file on which the most rules depend, or an empty string if no gap names one.
std::string findMostUsefulInput(const CheckCoverage& coverage)
{
    const CheckCoverage::UncheckedGap* best = nullptr;
    for (const auto& unchecked : coverage.gaps)
        if (!unchecked.listed.gap.missingInput.empty() &&
            (best == nullptr || unchecked.rules.size() > best->rules.size()))
            best = &unchecked;
    return best == nullptr ? std::string() : best->listed.gap.missingInput;
}

/// Lists the groups and the gaps. Unless `isVerbose` is set, lists only the gaps that affect the most rules.
std::string coverageText(const CheckCoverage& coverage, bool isVerbose)
{
    constexpr std::size_t briefGapsMax = 5;
    std::string out;
    for (const std::string& sentence : describeCheckedGroups(coverage))
        out += escapeLineForDisplay(sentence) + "\n";
    if (!coverage.conclusions.empty())
        out += "What follows from it:\n";
    for (const std::string& conclusion : coverage.conclusions)
        out += "  - " + escapeLineForDisplay(conclusion) + "\n";
    auto gaps = mergeDuplicateGaps(coverage);
    if (!gaps.empty())
        out += "Not checked:\n";
    const std::size_t shown = isVerbose ? gaps.size() : std::min(gaps.size(), briefGapsMax);
    if (shown < gaps.size())
        std::ranges::stable_sort(gaps, [](const auto& a, const auto& b) { return a.rules.size() > b.rules.size(); });
    for (std::size_t i = 0; i < shown; ++i)
        out += "  - " + escapeLineForDisplay(deploy::formatGapLine(gaps[i].listed)) + "\n" +
            (isVerbose ? wrapWithPrefix("    ", describeIncompleteRules(gaps[i].rules)) : "");
    if (shown < gaps.size())
        out += "  - and " + std::to_string(gaps.size() - shown) +
            " more. --verbose lists all, with the rules that they affect.\n";
    const std::string missingInput = findMostUsefulInput(coverage);
    return missingInput.empty() ? out : out + "To check more, add " + escapeLineForDisplay(missingInput) + "\n";
}

std::string formatTextReport(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage, bool isVerbose)
{
    std::string out;
    for (const CheckFinding& finding : findings) {
        out += escapeLineForDisplay(formatCompilerLocation(finding.location)) + ": " +
            std::string(severityName(finding.severity)) + ": " + escapeLineForDisplay(finding.message) + " [" +
            finding.rule + "]\n";
        out += "    " + escapeLineForDisplay(finding.fix) + "\n";
        if (isVerbose || &finding == &findings.front())
            out += wrapWithPrefix("    ", explain::formatExerciseCommand(finding.rule));
    }
    const std::string ending = coverageText(coverage, isVerbose);
    return out + (out.empty() || ending.empty() ? "" : "\n") + ending;
}

std::string describeGapWithoutLocation(const CheckCoverage::UncheckedGap& unchecked)
{
    deploy::GapWithServers listed = unchecked.listed;
    listed.gap.location = {};
    return deploy::formatGapLine(listed) +
        (unchecked.rules.empty() ? "" : " " + describeIncompleteRules(unchecked.rules));
}

void writeCoverage(json::Writer& out, const CheckCoverage& coverage)
{
    out.field("complete", coverage.gaps.empty()).key("groups").beginArray();
    for (const auto& group : coverage.groups) {
        out.beginObject().field("kind", group.kind == deploy::ServerKind::Prometheus ? "prometheus" : "alertmanager");
        out.key("servers").stringArray(group.servers);
        out.endObject();
    }
    out.endArray().key("gaps").beginArray();
    for (const auto& unchecked : coverage.gaps) {
        const deploy::Gap& gap = unchecked.listed.gap;
        out.beginObject().field("why", deploy::keywordOf(gap.reason)).field("aspect", deploy::keywordOf(gap.aspect));
        out.field("file", gap.location.file).field("line", gap.location.line).field("message", gap.text);
        out.key("servers").stringArray(unchecked.listed.servers);
        out.key("rules").stringArray(unchecked.rules);
        out.endObject();
    }
    out.endArray().field("next_input", findMostUsefulInput(coverage));
    out.key("conclusions").stringArray(coverage.conclusions);
}

/// Writes SARIF's `invocations` array. The report's notes and skipped items become toolExecutionNotifications, because
/// those do not create code scanning alerts.
void writeSarifInvocation(json::Writer& out, const CiReport& report)
{
    out.key("invocations").beginArray().beginObject().field("executionSuccessful", report.hasVerdict);
    out.key("toolExecutionNotifications").beginArray();
    const auto begin = [&](const char* level, const std::string& text) {
        out.beginObject()
            .field("level", level)
            .key("message")
            .beginObject()
            .field("text", escapeSarifMessage(text))
            .endObject();
    };
    for (const std::string& sentence : report.notes) {
        begin("note", sentence);
        out.endObject();
    }
    for (const auto& skipped : report.skippedItems) {
        begin("warning", "Not " + report.actionVerb + ": " + skipped.text);
        if (const SourceLocation& location = skipped.location; !location.file.empty()) {
            out.key("locations").beginArray().beginObject().key("physicalLocation").beginObject();
            writeSarifArtifactLocation(out, location);
            out.key("region").beginObject().field("startLine", std::max(location.line, 1)).endObject();
            out.endObject().endObject().endArray();
        }
        out.endObject();
    }
    out.endArray().endObject().endArray();
}

CiReport makeCiReport(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage)
{
    CiReport out{.tool = "halab check",
        .findings = withBrokenFiles(findings, coverage.brokenFiles),
        .actionVerb = "checked",
        .notes = describeCheckedGroups(coverage),
        .summary = coverageText(coverage, true),
        .placeholderTestName = coverage.gaps.empty() ? "all rules" : "all rules that could be applied"};
    for (const auto& unchecked : coverage.gaps)
        out.skippedItems.push_back({.location = unchecked.listed.gap.location,
            .name = deploy::formatGapLine(unchecked.listed),
            .text = describeGapWithoutLocation(unchecked)});
    return out;
}

} // namespace

std::vector<CheckFinding> withBrokenFiles(std::vector<CheckFinding> findings, const std::vector<Error>& brokenFiles)
{
    for (const Error& error : brokenFiles) {
        const auto isReported = [&](const CheckFinding& finding) {
            return finding.location.file == error.file && finding.severity == Severity::Error;
        };
        if (std::ranges::none_of(findings, isReported))
            findings.push_back({.rule = std::string(fileRejected.id),
                .severity = Severity::Error,
                .location = {.file = error.file, .line = error.line, .column = error.column},
                .message = formatText(I18n::tr("This file could not be read: %1."), {error.message}),
                .fix = I18n::tr("Correct the file."),
                .repair = {}});
    }
    return findings;
}

std::string formatCompilerLocation(const SourceLocation& location)
{
    std::string out = location.file;
    if (location.line > 0)
        out += ":" + std::to_string(location.line);
    if (location.line > 0 && location.column > 0)
        out += ":" + std::to_string(location.column);
    return out;
}

std::string formatAsText(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage)
{
    return formatTextReport(findings, coverage, true);
}

std::string formatAsBriefText(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage)
{
    return formatTextReport(findings, coverage, false);
}

std::string formatAsJson(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage)
{
    json::Writer out;
    out.beginObject().field("version", 1).key("findings").beginArray();
    for (const CheckFinding& finding : withBrokenFiles(findings, coverage.brokenFiles)) {
        out.beginObject().field("rule", finding.rule).field("severity", severityName(finding.severity));
        out.field("file", finding.location.file)
            .field("line", finding.location.line)
            .field("column", finding.location.column);
        out.field("message", finding.message).field("fix", finding.fix);
        if (finding.repair) {
            out.key("repair").beginObject().field("line", finding.repair->location.line);
            out.field("column", finding.repair->location.column).field("before", finding.repair->before);
            out.field("after", finding.repair->after).endObject();
        }
        explain::writeExerciseField(out, finding.rule);
        out.endObject();
    }
    writeCoverage(out.endArray(), coverage);
    return out.endObject().take() + "\n";
}

std::string formatAsSarif(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage)
{
    return renderSarif(makeCiReport(findings, coverage));
}

std::string formatAsGithub(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage)
{
    return renderGithubCommands(makeCiReport(findings, coverage));
}

std::string formatAsJunit(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage)
{
    return renderJunit(makeCiReport(findings, coverage));
}

std::string renderSarif(const CiReport& report)
{
    std::vector<const LintRule*> usedRules;
    for (const CheckFinding& finding : report.findings)
        if (const LintRule* rule = report.lookUpRule(finding.rule); !std::ranges::contains(usedRules, rule))
            usedRules.push_back(rule);
    json::Writer out;
    out.beginObject().field("$schema", "https://json.schemastore.org/sarif-2.1.0.json").field("version", "2.1.0");
    out.key("runs").beginArray().beginObject().key("tool").beginObject().key("driver").beginObject();
    out.field("name", report.tool).field("version", HALAB_VERSION);
    writeSarifRules(out, usedRules);
    writeSarifInvocation(out.endObject().endObject(), report);
    out.field("columnKind", "unicodeCodePoints").key("results").beginArray();
    for (const CheckFinding& finding : report.findings) {
        const auto index = std::ranges::find(usedRules, report.lookUpRule(finding.rule)) - usedRules.begin();
        out.beginObject().field("ruleId", finding.rule).field("ruleIndex", static_cast<std::int64_t>(index));
        out.field("level", sarifLevel(finding.severity));
        out.key("message")
            .beginObject()
            .field("text", escapeSarifMessage(finding.message + " " + finding.fix))
            .endObject();
        out.key("locations").beginArray().beginObject().key("physicalLocation").beginObject();
        writeSarifArtifactLocation(out, finding.location);
        out.key("region").beginObject().field("startLine", std::max(finding.location.line, 1));
        out.field("startColumn", std::max(finding.location.column, 1)).endObject().endObject().endObject().endArray();
        if (finding.repair)
            writeSarifFix(out, finding);
        out.endObject();
    }
    return out.endArray().endObject().endArray().endObject().take() + "\n";
}

std::string renderGithubCommands(const CiReport& report)
{
    std::string out;
    for (const CheckFinding& finding : report.findings) {
        const std::string_view command = finding.severity == Severity::Hint ? "notice" : severityName(finding.severity);
        out += "::" + std::string(command) + " file=" + escapeGithubCommand(finding.location.file, true);
        if (finding.location.line > 0)
            out += ",line=" + std::to_string(finding.location.line);
        if (finding.location.line > 0 && finding.location.column > 0)
            out += ",col=" + std::to_string(finding.location.column);
        out += ",title=" + escapeGithubCommand(finding.rule, true) +
            "::" + escapeGithubCommand(finding.message + "\n" + finding.fix, false) + "\n";
    }
    // GitHub shows only ten notices per step, so the whole summary goes into one.
    if (!report.summary.empty())
        out += std::string(report.hasVerdict ? "::notice" : "::error") + " title=What " + report.tool +
            " looked at::" + escapeGithubCommand(report.summary, false) + "\n";
    return out;
}

std::string renderJunit(const CiReport& report)
{
    const auto& findings = report.findings;
    const auto count = [&](bool areErrors) {
        const auto matchesSeverity = [&](const CheckFinding& finding) {
            return (finding.severity == Severity::Error) == areErrors;
        };
        return std::to_string(static_cast<std::size_t>(std::ranges::count_if(findings, matchesSeverity)) +
            (areErrors ? 0 : report.skippedItems.size()));
    };
    const std::string total = std::to_string(std::max(findings.size(), std::size_t{1}) + report.skippedItems.size());
    std::string out = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"" + report.tool + "\">\n";
    out += R"(  <testsuite name="high availability" tests=")" + total + "\" failures=\"" + count(true) +
        "\" skipped=\"" + count(false) + "\">\n";
    if (findings.empty())
        out += R"(    <testcase classname=")" + report.tool + "\" name=\"" + escapeXml(report.placeholderTestName) +
            (report.hasVerdict ? "\"/>\n" : "\"><error/></testcase>\n");
    for (const CheckFinding& finding : report.findings) {
        const std::string location = formatCompilerLocation(finding.location);
        const std::string_view element = finding.severity == Severity::Error ? "failure" : "skipped";
        out += "    <testcase classname=\"" + escapeXml(finding.location.file) + "\" name=\"" +
            escapeXml(finding.rule + " at " + location) + "\"><" + std::string(element) + " message=\"" +
            escapeXml(finding.message) + "\">" + escapeXml(location + ": " + finding.message + "\n" + finding.fix) +
            "</" + std::string(element) + "></testcase>\n";
    }
    for (const auto& skipped : report.skippedItems)
        out += R"(    <testcase classname="not )" + report.actionVerb + "\" name=\"" + escapeXml(skipped.name) +
            "\"><skipped message=\"" + escapeXml(skipped.text) + "\"/></testcase>\n";
    if (!report.summary.empty())
        out += "    <system-out>" + escapeXml(report.summary) + "</system-out>\n";
    return out + "  </testsuite>\n</testsuites>\n";
}

} // namespace halab::lint
