#include "check/formats.h"

#include "base/html.h"
#include "base/json.h"
#include "base/url.h"
#include "base/visible.h"

#include <algorithm>
#include <map>
#include <utility>

namespace halab::deploy::lint {

namespace formats_detail {

void writeRegion(json::Writer& out, const Place& place, std::string_view text)
{
    const int column = std::max(place.column, 1);
    out.beginObject().field("startLine", std::max(place.line, 1)).field("startColumn", column);
    const auto letters = std::ranges::count_if(text, [](unsigned char c) { return (c & 0xC0) != 0x80; });
    out.field("endColumn", column + static_cast<int>(letters)).endObject();
}

void writeLocation(json::Writer& out, const Place& place)
{
    out.key("artifactLocation").beginObject().field("uri", escapePath(place.file)).endObject();
}

/// Writes the finding's repair as a SARIF fix that an editor can apply automatically.
void writeFix(json::Writer& out, const Finding& finding)
{
    out.key("fixes").beginArray().beginObject();
    out.key("description").beginObject().field("text", finding.fix).endObject();
    out.key("artifactChanges").beginArray().beginObject();
    writeLocation(out, finding.repair->place);
    out.key("replacements").beginArray().beginObject().key("deletedRegion");
    writeRegion(out, finding.repair->place, finding.repair->before);
    out.key("insertedContent").beginObject().field("text", finding.repair->after).endObject();
    out.endObject().endArray().endObject().endArray().endObject().endArray();
}

std::string_view sarifLevel(Severity severity) { return severity == Severity::Hint ? "note" : severityName(severity); }

void writeRules(json::Writer& out, const std::vector<const Rule*>& used)
{
    out.key("rules").beginArray();
    for (const Rule* rule : used) {
        const auto evidence = evidenceOf(*rule);
        out.beginObject().field("id", rule->id);
        out.key("shortDescription").beginObject().field("text", rule->found).endObject();
        out.key("fullDescription").beginObject().field("text", rule->happens).endObject();
        out.key("help").beginObject().field("text", rule->fix).endObject();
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

/// Escapes text for a workflow command. A line feed would end its data, and a colon or comma would end a property.
std::string escapeCommand(std::string_view text, bool isProperty)
{
    const std::map<char, std::string_view> escapes{{'%', "%25"}, {'\r', "%0D"}, {'\n', "%0A"}};
    std::string out;
    for (const char c : visibleText(text)) {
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

/// Returns the gaps, with unknown-value gaps of the same text merged into one that lists all their servers and rules. A
/// merged gap keeps its first location, or has none if it spans several files.
std::vector<Coverage::Unchecked> merged(const Coverage& coverage)
{
    const auto addNew = [](std::vector<std::string>& all, const std::vector<std::string>& more) {
        for (const std::string& one : more)
            if (std::ranges::find(all, one) == all.end())
                all.push_back(one);
    };
    std::vector<Coverage::Unchecked> out;
    for (const auto& one : coverage.gaps) {
        const auto same = std::ranges::find_if(out, [&](const Coverage::Unchecked& other) {
            return one.listed.gap.why == Gap::Why::Unknown && other.listed.gap.text == one.listed.gap.text &&
                !one.listed.servers.empty();
        });
        if (same == out.end()) {
            out.push_back(one);
            continue;
        }
        addNew(same->listed.servers, one.listed.servers);
        addNew(same->rules, one.rules);
        if (same->listed.gap.place.file != one.listed.gap.place.file)
            same->listed.gap.place = {};
    }
    return out;
}

std::string coverageText(const Coverage& coverage)
{
    constexpr std::size_t shownMax = 30;
    std::string out;
    for (const std::string& sentence : groupSentences(coverage))
        out += visibleLine(sentence) + "\n";
    const auto gaps = merged(coverage);
    if (!gaps.empty())
        out += "Not checked:\n";
    for (std::size_t i = 0; i < std::min(gaps.size(), shownMax); ++i)
        out += "  - " + visibleLine(asLine(gaps[i].listed)) + "\n" + wrappedLines("    ", rulesSentence(gaps[i].rules));
    if (gaps.size() > shownMax)
        out += "  - and " + std::to_string(gaps.size() - shownMax) + " more. --format=json lists all of them.\n";
    return out;
}

std::string sentencesOf(const Coverage::Unchecked& one)
{
    ListedGap listed = one.listed;
    listed.gap.place = {};
    return asLine(listed) + (one.rules.empty() ? "" : " " + rulesSentence(one.rules));
}

void writeTexts(json::Writer& out, std::string_view key, const std::vector<std::string>& texts)
{
    out.key(key).beginArray();
    for (const std::string& text : texts)
        out.string(text);
    out.endArray();
}

void writeCoverage(json::Writer& out, const Coverage& coverage)
{
    out.field("complete", coverage.gaps.empty()).key("groups").beginArray();
    for (const auto& group : coverage.groups) {
        out.beginObject().field("kind", group.kind == Kind::Prometheus ? "prometheus" : "alertmanager");
        writeTexts(out, "servers", group.servers);
        out.endObject();
    }
    out.endArray().key("gaps").beginArray();
    for (const auto& one : coverage.gaps) {
        const Gap& gap = one.listed.gap;
        out.beginObject().field("why", keywordOf(gap.why)).field("aspect", keywordOf(gap.aspect));
        out.field("file", gap.place.file).field("line", gap.place.line).field("message", gap.text);
        writeTexts(out, "servers", one.listed.servers);
        writeTexts(out, "rules", one.rules);
        out.endObject();
    }
    out.endArray();
}

/// Writes the notes and skipped items as tool notifications, which do not open alerts in code scanning.
void writeInvocation(json::Writer& out, const Listing& listing)
{
    out.key("invocations").beginArray().beginObject().field("executionSuccessful", listing.isJudged);
    out.key("toolExecutionNotifications").beginArray();
    const auto begin = [&](const char* level, const std::string& text) {
        out.beginObject().field("level", level).key("message").beginObject().field("text", text).endObject();
    };
    for (const std::string& sentence : listing.notes) {
        begin("note", sentence);
        out.endObject();
    }
    for (const auto& one : listing.limits) {
        begin("warning", "Not " + listing.done + ": " + one.text);
        if (const Place& place = one.place; !place.file.empty()) {
            out.key("locations").beginArray().beginObject().key("physicalLocation").beginObject();
            writeLocation(out, place);
            out.key("region").beginObject().field("startLine", std::max(place.line, 1)).endObject();
            out.endObject().endObject().endArray();
        }
        out.endObject();
    }
    out.endArray().endObject().endArray();
}

Listing listingOf(const std::vector<Finding>& findings, const Coverage& coverage)
{
    Listing out{.tool = "halab check",
        .findings = findings,
        .done = "checked",
        .notes = groupSentences(coverage),
        .summary = coverageText(coverage),
        .passed = coverage.gaps.empty() ? "all rules" : "all rules that could be applied"};
    for (const auto& one : coverage.gaps)
        out.limits.push_back({.place = one.listed.gap.place, .name = asLine(one.listed), .text = sentencesOf(one)});
    return out;
}

} // namespace formats_detail

std::string compilerPlace(const Place& place)
{
    std::string out = place.file;
    if (place.line > 0)
        out += ":" + std::to_string(place.line);
    if (place.line > 0 && place.column > 0)
        out += ":" + std::to_string(place.column);
    return out;
}

std::string wrappedLines(const std::string& head, std::string_view text)
{
    constexpr std::size_t columns = 100;
    std::string out, line, indent = head;
    while (!text.empty()) {
        const auto word = text.substr(0, text.find(' '));
        text.remove_prefix(std::min(word.size() + 1, text.size()));
        if (!line.empty() && head.size() + line.size() + word.size() >= columns) {
            out += indent + std::exchange(line, {}) + "\n";
            indent.assign(head.size(), ' ');
        }
        line += (line.empty() ? "" : " ") + std::string(word);
    }
    return line.empty() ? out : out + indent + line + "\n";
}

std::string asText(const std::vector<Finding>& findings, const Coverage& coverage)
{
    std::string out;
    for (const Finding& one : findings) {
        out += visibleLine(compilerPlace(one.place)) + ": " + std::string(severityName(one.severity)) + ": " +
            visibleLine(one.message) + " [" + one.rule + "]\n";
        out += "    " + visibleLine(one.fix) + "\n";
    }
    const std::string rest = formats_detail::coverageText(coverage);
    return out + (out.empty() || rest.empty() ? "" : "\n") + rest;
}

std::string asJson(const std::vector<Finding>& findings, const Coverage& coverage)
{
    json::Writer out;
    out.beginObject().field("version", 1).key("findings").beginArray();
    for (const Finding& one : findings) {
        out.beginObject().field("rule", one.rule).field("severity", severityName(one.severity));
        out.field("file", one.place.file).field("line", one.place.line).field("column", one.place.column);
        out.field("message", one.message).field("fix", one.fix);
        if (one.repair) {
            out.key("repair").beginObject().field("line", one.repair->place.line);
            out.field("column", one.repair->place.column).field("before", one.repair->before);
            out.field("after", one.repair->after).endObject();
        }
        out.endObject();
    }
    formats_detail::writeCoverage(out.endArray(), coverage);
    return out.endObject().take() + "\n";
}

std::string asSarif(const std::vector<Finding>& findings, const Coverage& coverage)
{
    return sarifOf(formats_detail::listingOf(findings, coverage));
}

std::string asGithub(const std::vector<Finding>& findings, const Coverage& coverage)
{
    return githubOf(formats_detail::listingOf(findings, coverage));
}

std::string asJunit(const std::vector<Finding>& findings, const Coverage& coverage)
{
    return junitOf(formats_detail::listingOf(findings, coverage));
}

std::string sarifOf(const Listing& listing)
{
    std::vector<const Rule*> used;
    for (const Finding& one : listing.findings)
        if (const Rule* rule = listing.ruleOf(one.rule); std::ranges::find(used, rule) == used.end())
            used.push_back(rule);
    json::Writer out;
    out.beginObject().field("$schema", "https://json.schemastore.org/sarif-2.1.0.json").field("version", "2.1.0");
    out.key("runs").beginArray().beginObject().key("tool").beginObject().key("driver").beginObject();
    out.field("name", listing.tool).field("version", HALAB_VERSION);
    formats_detail::writeRules(out, used);
    formats_detail::writeInvocation(out.endObject().endObject(), listing);
    out.field("columnKind", "unicodeCodePoints").key("results").beginArray();
    for (const Finding& one : listing.findings) {
        const auto index = std::ranges::find(used, listing.ruleOf(one.rule)) - used.begin();
        out.beginObject().field("ruleId", one.rule).field("ruleIndex", static_cast<std::int64_t>(index));
        out.field("level", formats_detail::sarifLevel(one.severity));
        out.key("message").beginObject().field("text", one.message + " " + one.fix).endObject();
        out.key("locations").beginArray().beginObject().key("physicalLocation").beginObject();
        formats_detail::writeLocation(out, one.place);
        out.key("region").beginObject().field("startLine", std::max(one.place.line, 1));
        out.field("startColumn", std::max(one.place.column, 1)).endObject().endObject().endObject().endArray();
        if (one.repair)
            formats_detail::writeFix(out, one);
        out.endObject();
    }
    return out.endArray().endObject().endArray().endObject().take() + "\n";
}

std::string githubOf(const Listing& listing)
{
    using formats_detail::escapeCommand;
    std::string out;
    for (const Finding& one : listing.findings) {
        const std::string_view command = one.severity == Severity::Hint ? "notice" : severityName(one.severity);
        out += "::" + std::string(command) + " file=" + escapeCommand(one.place.file, true);
        if (one.place.line > 0)
            out += ",line=" + std::to_string(one.place.line);
        if (one.place.line > 0 && one.place.column > 0)
            out += ",col=" + std::to_string(one.place.column);
        out += ",title=" + escapeCommand(one.rule, true) + "::" + escapeCommand(one.message + "\n" + one.fix, false) +
            "\n";
    }
    // GitHub shows only ten notices per step, so the whole summary goes into one.
    if (!listing.summary.empty())
        out += std::string(listing.isJudged ? "::notice" : "::error") + " title=What " + listing.tool +
            " looked at::" + escapeCommand(listing.summary, false) + "\n";
    return out;
}

std::string junitOf(const Listing& listing)
{
    const auto& findings = listing.findings;
    const auto count = [&](bool areErrors) {
        const auto isOne = [&](const Finding& one) { return (one.severity == Severity::Error) == areErrors; };
        return std::to_string(
            static_cast<std::size_t>(std::ranges::count_if(findings, isOne)) + (areErrors ? 0 : listing.limits.size()));
    };
    const std::string total = std::to_string(std::max(findings.size(), std::size_t{1}) + listing.limits.size());
    std::string out = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"" + listing.tool + "\">\n";
    out += R"(  <testsuite name="high availability" tests=")" + total + "\" failures=\"" + count(true) +
        "\" skipped=\"" + count(false) + "\">\n";
    if (findings.empty())
        out += R"(    <testcase classname=")" + listing.tool + "\" name=\"" + escapeXml(listing.passed) +
            (listing.isJudged ? "\"/>\n" : "\"><error/></testcase>\n");
    for (const Finding& one : listing.findings) {
        const std::string place = compilerPlace(one.place);
        const std::string_view element = one.severity == Severity::Error ? "failure" : "skipped";
        out += "    <testcase classname=\"" + escapeXml(one.place.file) + "\" name=\"" +
            escapeXml(one.rule + " at " + place) + "\"><" + std::string(element) + " message=\"" +
            escapeXml(one.message) + "\">" + escapeXml(place + ": " + one.message + "\n" + one.fix) + "</" +
            std::string(element) + "></testcase>\n";
    }
    for (const auto& one : listing.limits)
        out += R"(    <testcase classname="not )" + listing.done + "\" name=\"" + escapeXml(one.name) +
            "\"><skipped message=\"" + escapeXml(one.text) + "\"/></testcase>\n";
    if (!listing.summary.empty())
        out += "    <system-out>" + escapeXml(listing.summary) + "</system-out>\n";
    return out + "  </testsuite>\n</testsuites>\n";
}

} // namespace halab::deploy::lint
