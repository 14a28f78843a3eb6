#include "cli/operate/drill_output.h"

#include "base/text.h"
#include "cli/lab_play.h"
#include "cli/operate/drill_json.h"
#include "cli/operate/drill_text.h"
#include "drill/cluster_verdict.h"
#include "lint/formats.h"
#include "lint/rule_table.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

namespace {

using drill::DrillFinding, drill::promises, drill::DrillReport;

/// Returns a lint rule that represents the drill promise (a tested guarantee) named `id`. Code-scanning formats expect
/// each finding to have a rule.
const lint::LintRule* promiseRule(std::string_view id)
{
    static const auto meanings = [] {
        std::array<std::string, promises.size()> out;
        std::ranges::transform(promises, out.begin(), drill::describePromise);
        return out;
    }();
    static const auto rules = [] {
        std::vector<lint::LintRule> out;
        out.reserve(promises.size());
        for (const auto promise : promises)
            out.push_back({.id = keywordOf(promise),
                .severity = lint::Severity::Error,
                .description = meanings.at(indexOf(promise)),
                .consequence = "A simulated run broke this promise.",
                .fix = "halab drill --save FOLDER writes a recording of that run.",
                .evidence = {},
                .requirements = lint::RuleRequirements()});
        return out;
    }();
    const auto promise = drill::parsePromise(id);
    return promise ? &rules.at(indexOf(*promise)) : lint::findRule(id);
}

/// Converts the drill result to the common input of the SARIF, GitHub and JUnit writers.
lint::CiReport buildDrillListing(const DrillOutput& output)
{
    const DrillReport& report = output.result.report;
    const bool isJudged = output.exitCode() != exitUnknown;
    lint::CiReport out{.tool = "halab drill",
        .findings = {},
        .lookUpRule = promiseRule,
        .actionVerb = "tried",
        .notes = {trimSpace(
                      trimSpace(report.headline + " " + joined(describeCaveats(report), " ")) + " " + report.summary),
            formatRunCounts(output)},
        .summary = formatDrillVerdict(output) + formatDrillFooter(output),
        .placeholderTestName = isJudged ? "all failures that were tried" : "nothing could be judged",
        .hasVerdict = isJudged};
    for (const auto& group : groupOpenFindings(output)) {
        const auto* cause = output.result.causeOf(group.front());
        const auto describeWithId = [&](std::size_t i) {
            return drill::describeFinding(report.findings[i]) + " [" + report.findings[i].id + "]";
        };
        const bool failsJob = output.failOn != DrillFailOn::Lost || report.findings[group.front()].isLossToday();
        const auto tried = cause != nullptr && cause->repair ? cause->repair->resultText : "";
        out.findings.push_back({.rule = std::string(keywordOf(report.findings[group.front()].promise)),
            .severity = failsJob ? lint::Severity::Error : lint::Severity::Warning,
            .location = cause != nullptr && !cause->locations.empty() ? cause->locations.front().location
                                                                      : output.defaultLocation,
            .message = joined(group, " ", describeWithId),
            .fix = cause == nullptr ? "" : trimSpace(cause->explanation.text + " " + cause->advice + " " + tried),
            .repair = {}});
    }
    out.findings = lint::withBrokenFiles(std::move(out.findings), output.brokenFiles);
    for (const auto& [title, sentences] : collectNoteSections(output))
        for (const auto& sentence : sentences)
            out.notes.push_back(title + ": " + sentence);
    for (const auto& sentence : report.notTested)
        out.skippedItems.push_back({.location = {}, .name = sentence, .text = sentence});
    return out;
}

} // namespace

int DrillOutput::defaultExitCode() const
{
    using enum DrillReport::Outcome;
    const auto outcome = result.report.outcome;
    return outcome == Broken ? exitFail : outcome == NothingFound && !isInterrupted ? exitPass : exitUnknown;
}

int DrillOutput::exitCode() const
{
    const auto& report = result.report;
    const int verdict = defaultExitCode();
    if (failOn == DrillFailOn::Incomplete && verdict == exitPass)
        return report.isComplete && report.doubts.empty() ? exitPass : exitUnknown;
    if (failOn != DrillFailOn::Lost)
        return verdict;
    const auto isLost = [](const DrillFinding& finding) { return finding.isOpen() && finding.isLossToday(); };
    if (std::ranges::any_of(report.findings, isLost))
        return exitFail;
    return isInterrupted || report.runsDone == 0 || report.notifiesNobody || !brokenFiles.empty() ? exitUnknown
                                                                                                  : exitPass;
}

std::string DrillOutput::render(std::string_view format) const
{
    if (format == "text")
        return renderDrillText(*this);
    if (format == "json")
        return renderDrillJson(*this);
    const auto listing = buildDrillListing(*this);
    return format == "sarif" ? renderSarif(listing)
        : format == "github" ? renderGithubCommands(listing)
                             : renderJunit(listing);
}

} // namespace halab::app
