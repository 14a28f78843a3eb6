// Writes the documents of an export. README.md is the runbook for whoever installs it, and RECIPES.md has the later
// changes. REPORT.md says how the export differs from its input, and what was tried.

#include "base/display_escape.h"
#include "base/text.h"
#include "export/documents/markdown.h"
#include "export/documents/summary.h"
#include "export/target.h"
#include "lint/server_facts.h"
#include "redact/messages.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

namespace halab::exports {

namespace {

/// Returns a section, or an empty string if `body` is empty. `body` ends with a line break.
std::string markdownSection(const std::string& title, const std::string& introduction, const std::string& body)
{
    return body.empty() ? "" : "\n## " + title + "\n\n" + (introduction.empty() ? "" : introduction + "\n\n") + body;
}

std::string markdownParagraph(const std::string& text) { return text.empty() ? "" : "\n" + text; }

/// Returns "`hosts` line 2; `a.yml` lines 3, 7".
std::string describePlaces(const std::vector<ExportedLine>& places)
{
    std::map<std::string, std::vector<std::string>> linesByFile;
    for (const ExportedLine& place : places)
        linesByFile[place.file].push_back(std::to_string(place.line));
    return joined(linesByFile, "; ", [](const auto& entry) {
        return markdownCode(entry.first) + (entry.second.size() == 1 ? " line " : " lines ") + joined(entry.second);
    });
}

std::string missingValuesSection(const ExportResult& exported)
{
    std::vector<std::string> items;
    bool hasSecretFiles = false, hasPlaceholders = false;
    for (const MissingValue& value : exported.missingValues) {
        const bool isFile = value.kind == MissingValue::Kind::SecretFile;
        hasSecretFiles = hasSecretFiles || isFile;
        hasPlaceholders = hasPlaceholders || value.kind == MissingValue::Kind::Placeholder ||
            value.kind == MissingValue::Kind::NotificationUrl || value.kind == MissingValue::Kind::HeartbeatUrl;
        items.push_back(value.instruction +
            (value.places.empty() ? ""
                                  : (isFile ? " It is read by " : " It is in ") + describePlaces(value.places) + "."));
    }
    std::string out = markdownList(items);
    if (hasSecretFiles)
        out += "\nWrite each secret file without a line end, which some receivers would send along: `" +
            secretFileCommand("FOLDER", "FOLDER/FILE") + "`. `.gitignore` keeps `secrets/` out of git.\n";
    if (hasPlaceholders)
        out += "\nDo not commit a file after you have written a secret into it, such as a URL with a token. Keep other "
               "users of the machine out of this folder, too: `chmod 700 .`\n";
    return markdownSection("Fill in", {}, out);
}

std::string secretsSection(const ExportResult& exported)
{
    std::string out =
        "HA Lab left out the secrets that it recognized by their name or form. It can miss one, so read the "
        "files before you commit them.\n";
    if (!exported.suspectedSecrets.empty())
        out += "\nThese lines were kept, although they look as if they held a secret: " +
            escapeMarkdownLine(describePlaces(exported.suspectedSecrets)) + ".\n";
    std::vector<std::string> files;
    for (const ExportedFile& file : exported.files)
        if (file.isSecret())
            files.push_back(markdownCode(file.path));
    if (!exported.existingSecrets.empty())
        out += "\nGit ignores `secrets/`, so a clone of this folder needs these files again:\n\n" +
            markdownList(exported.existingSecrets | std::views::transform(&MissingValue::instruction) |
                std::ranges::to<std::vector>());
    if (!files.empty())
        out += "\nThe secret URLs that were given for this export are in " + lint::joinWithAnd(files) +
            ". Git ignores `secrets/`, so pass it on in another way.\n";
    return markdownSection("Secrets", {}, out);
}

/// Returns a paragraph and a code block for each step, below a heading for each machine or group of machines.
std::string formatSteps(const ExportResult& exported, const std::vector<RunbookStep>& steps)
{
    std::vector<std::string> blocks;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const RunbookStep& step = steps[i];
        std::vector<std::string> machines;
        std::ranges::transform(step.machines, std::back_inserter(machines), markdownCode);
        if (!machines.empty() && (i == 0 || step.machines != steps[i - 1].machines))
            blocks.push_back("### On " + lint::joinWithAnd(machines) + "\n");
        blocks.push_back(escapeMarkdownLine(describeStep(exported, step)) + "\n");
        blocks.push_back("```sh\n" + joined(splitAt(step.command, '\n'), "\n", [](const std::string& line) {
            return escapeLineForDisplay(line);
        }) + "\n```\n");
    }
    return joined(blocks, "\n");
}

/// Returns the sentences that follow an alert's name in the report.
std::string describeVerdict(const AlertVerdict& verdict)
{
    std::vector<std::string> sentences{verdict.reason};
    if (verdict.fate <= AlertFate::Rerouted)
        sentences.insert(
            sentences.end(), {verdict.delivery, verdict.isExpressionTried ? "" : "Only its route was tried."});
    std::erase(sentences, "");
    return joined(sentences, " ");
}

/// Lists the alerts that have this fate, with one item for each reason.
std::vector<std::string> listAlerts(const AlertVerdicts& verdicts, AlertFate fate)
{
    std::map<std::string, std::vector<std::string>> alertsByReason;
    for (const AlertVerdict& verdict : verdicts.alerts)
        if (verdict.fate == fate)
            alertsByReason[describeVerdict(verdict)].push_back(markdownCode(verdict.alert));
    std::vector<std::string> out;
    out.reserve(alertsByReason.size());
    for (const auto& [reason, alerts] : alertsByReason)
        out.push_back(joined(alerts) + (reason.empty() ? "" : ": " + reason));
    return out;
}

std::string renderReadme(const ExportResult& exported)
{
    const Runbook& runbook = exported.runbook;
    std::string out = std::string(exportReadmeMarker) + "\n\n# " + runbook.title + "\n";
    if (exported.alertVerdicts.hasLosses())
        out += "\n**" + describeLostAlerts(exported.alertVerdicts) + "** [REPORT.md](REPORT.md) says which, and why.\n";
    if (exported.notifiesNobody)
        out += "\n**These servers can notify nobody.** Add an Alertmanager with a receiver before you rely on them.\n";
    out += markdownParagraph(runbook.picture) + markdownParagraph(runbook.machines);
    out += markdownSection("Do not apply these files yet",
        "They have errors that your input does not have:", markdownList(exported.newErrors));
    out += missingValuesSection(exported);
    out += markdownSection("Install", "You need:",
        markdownList(runbook.prerequisites) + "\nRun the commands in this folder, in this order.\n\n" +
            formatSteps(exported, runbook.installation));
    out += markdownSection("Verify",
        "Take one step at a time, and wait for its result. Repeat a command that only shows something. The times are "
        "from a simulation. Yours can be longer by a scrape, an evaluation and a `group_interval`, which is 5 minutes "
        "by default.",
        formatSteps(exported, runbook.verification) + markdownParagraph(runbook.heartbeat));
    out += markdownSection("Reload", {},
        formatSteps(exported, runbook.reload) +
            "\n[RECIPES.md](RECIPES.md) has the usual changes: a new target or receiver, a silence, a new secret, TLS, "
            "an upgrade and a new machine.\n");
    out += markdownSection("Test",
        "This script checks the files, and runs the unit tests in `tests/`. They cover the rules with which the "
        "servers watch each other, and who gets which alert. It needs only `promtool` and `amtool` of the releases "
        "named at the end, so it also suits your CI.",
        "```sh\n./test.sh\n```\n");
    out += markdownSection("Remove",
        runbook.heartbeat.empty() ? "" : "First pause the service that gets the heartbeat, or it warns you.",
        formatSteps(exported, runbook.removal));
    out += markdownSection("Before others can reach it", {}, runbook.advice) + secretsSection(exported);
    return out +
        markdownSection("What was tried", {},
            runbook.releases +
                "\n[REPORT.md](REPORT.md) has the drill results of this export, and its differences from the input.\n");
}

std::string trialSection(const ExportResult& exported)
{
    if (!exported.verdict)
        return markdownSection("The drill", {}, "There was none. Nobody has seen these files work yet.\n");
    const drill::ClusterVerdict& verdict = *exported.verdict;
    std::vector<std::string> rows, problems;
    for (const drill::VerdictRow& row : verdict.rows)
        rows.push_back(describeRow(row));
    for (const drill::VerdictProblem& problem : verdict.problems)
        problems.push_back(describeProblem(problem));
    const auto titledList = [](const std::string& title, const std::vector<std::string>& items) {
        return items.empty() ? "" : "\n" + title + "\n\n" + markdownList(items);
    };
    return markdownSection("The drill",
        std::string(exported.alertVerdicts.hasLosses()
                ? "**The drill knows only the exported alerts, so it does not make up for the losses above.** "
                : "") +
            "HA Lab read these files back and ran them in a simulation, with its own servers. Mocks replaced your "
            "receivers and targets, so their real addresses were not tried. It ran none of the commands in README.md.",
        "**" + escapeMarkdownLine(verdict.sentence) + "** " + verdict.scope + "\n" +
            titledList("If this fails:", rows) + titledList("Weak spots:", problems) +
            titledList("Limits of this verdict:", verdict.caveats));
}

std::string renderReport(const ExportResult& exported)
{
    const AlertVerdicts& verdicts = exported.alertVerdicts;
    std::vector<std::string> lost = listAlerts(verdicts, AlertFate::Lost), findings;
    if (verdicts.losesChartAlerts)
        lost.insert(lost.begin(),
            "The alerts that come with kube-prometheus-stack. Only the target `helm` keeps them and their exporters.");
    for (const lint::CheckFinding& finding : exported.findings)
        findings.push_back(markdownCode(finding.location.file) +
            (finding.location.line > 0 ? ", line " + std::to_string(finding.location.line) : "") + ", " +
            std::string(lint::severityName(finding.severity)) + ": " + finding.message + " " + finding.fix);
    return "# How this export differs from its input\n\n[README.md](README.md) says how to install it.\n" +
        markdownSection("Lost alerts", "These can no longer fire, or no longer reach a receiver:", markdownList(lost)) +
        markdownSection("Alerts that may be lost",
            "These lose some of their series or receivers, or your files do not show which ones they need:",
            markdownList(listAlerts(verdicts, AlertFate::MaybeLost))) +
        markdownSection(
            "Alerts that reach another receiver", {}, markdownList(listAlerts(verdicts, AlertFate::Rerouted))) +
        markdownSection("Alerts that wait for a value", {}, markdownList(listAlerts(verdicts, AlertFate::Waiting))) +
        markdownSection("Kept alerts",
            "HA Lab made up samples that make each rule fire, and gave them to the input and to the export, each with "
            "its own release. Then it followed the alert through their labels, relabelling and routes.",
            markdownList(listAlerts(verdicts, AlertFate::Kept))) +
        markdownSection("What was left out", {}, markdownList(exported.omissionNotes)) +
        markdownSection("What was changed",
            "HA Lab read these files back, and compared their effective settings with those of your input.",
            markdownList(exported.changeNotes)) +
        markdownSection("Findings", "`halab check` found this in the exported files:", markdownList(findings)) +
        trialSection(exported);
}

} // namespace

void writeExportDocuments(ExportResult& exported)
{
    for (const auto& [path, text] : {std::pair("README.md", renderReadme(exported)),
             std::pair("RECIPES.md", exported.runbook.recipes), std::pair("REPORT.md", renderReport(exported))}) {
        std::erase_if(exported.files, [&path = path](const ExportedFile& file) { return file.path == path; });
        exported.files.push_back({.path = path,
            .lines = deploy::linesOf(
                exported.keptSecrets.empty() ? text : redact::redactMessage(text, exported.keptSecrets))});
    }
    std::ranges::sort(exported.files, {}, &ExportedFile::path);
}

} // namespace halab::exports
