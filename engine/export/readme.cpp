// Writes an export's README.md: what the export contains, what it omits, and how to verify it.

#include "base/display_escape.h"
#include "base/durations.h"
#include "base/human_duration.h"
#include "export/reasons.h"
#include "export/versions.h"
#include "export/writers.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy {

namespace {

std::string markdownBulletList(const std::vector<std::string>& items)
{
    std::string out;
    for (const std::string& item : items)
        out += "- " + item + "\n";
    return out;
}

/// Returns a note such as "Line 12 of `values.yaml` has changed". Used when the changed line cannot be quoted. Searches
/// the exported files for a line that ends with the text of `line`, because a manifest adds indentation.
std::string describeChangeLocation(const AnnotatedLine& line, const ExportResult& exported)
{
    const auto isSameLine = [&](const AnnotatedLine& candidate) { return candidate.text.ends_with(line.text); };
    for (const ExportedFile& file : exported.files)
        if (const auto found = std::ranges::find_if(file.lines, isSameLine); found != file.lines.end())
            return "Line " + std::to_string(found - file.lines.begin() + 1) + " of `" + file.path + "` has changed";
    return "A long line has changed";
}

/// Adds notes about the changed lines of the user's files, grouped by reason. Does nothing for a lab, because the user
/// did not choose the lab's values.
void addChangeNotes(const ExportPlan& plan, ExportResult& exported)
{
    constexpr std::size_t maxExamples = 3, maxQuotedLength = 100;
    std::vector<std::pair<std::string_view, std::vector<std::string>>> changes;
    const auto add = [&](const AnnotatedLine& line) {
        const auto trimmed = [](const std::string& text) { return text.substr(std::min(indentOf(text), text.size())); };
        const auto isQuotable = [](const std::string& text) {
            return text.size() <= maxQuotedLength && text.find('`') == std::string::npos;
        };
        const bool isSecret = line.reason.text == reasons::secret.text ||
            line.text.find("secrets/") != std::string::npos || line.text.find(secretPlaceholder) != std::string::npos;
        if (line.origin != AnnotatedLine::Origin::Changed || isSecret || line.reason.text == reasons::notInDebian.text)
            return;
        auto reason = std::ranges::find(changes, line.reason.text, [](const auto& change) { return change.first; });
        if (reason == changes.end())
            reason = changes.emplace(changes.end(), line.reason.text, std::vector<std::string>{});
        const std::string before = trimmed(line.originalText), after = trimmed(line.text);
        const std::string text = isQuotable(before) && isQuotable(after) ? "`" + before + "` is now `" + after + "`"
                                                                         : describeChangeLocation(line, exported);
        if (std::ranges::find(reason->second, text) == reason->second.end())
            reason->second.push_back(text);
    };
    const DeployedServer* first = plan.prometheus.empty() ? nullptr : plan.prometheus.members.front().server;
    const bool isGenerated = first != nullptr && first->isOperatorManaged; // the operator generated its prometheus.yml
    for (const ServerGroup* fleet : {isGenerated ? &plan.alertmanager : &plan.prometheus, &plan.alertmanager})
        for (const ConfigFiles& files : plan.isLab ? std::vector<ConfigFiles>{} : fleet->files)
            for (const ExportedFile& file : files)
                std::ranges::for_each(file.lines, add);
    for (const auto& [reason, texts] : changes) {
        std::string& out = exported.changeNotes.emplace_back();
        for (std::size_t i = 0; i < std::min(texts.size(), maxExamples); ++i)
            out += (i == 0 ? "" : ", ") + texts[i];
        out += (texts.size() > maxExamples ? ", and " + std::to_string(texts.size() - maxExamples) + " more" : "") +
            ". " + std::string(reason);
    }
}

std::string secretsSection(const ExportPlan& plan, const ExportResult& exported)
{
    if (exported.secretNotes.empty())
        return {};
    std::string out =
        "## Secrets\n\nSecrets are never exported. Add these before the first start. Write files without a "
        "line end, for example with `printf %s 'password' > FILE`: some receivers would send it, too.\n\n" +
        markdownBulletList(exported.secretNotes);
    if (plan.platform.secretsFolder != "secrets/")
        out += "\nThen run `kubectl create namespace monitoring`, if the namespace does not exist, and `kubectl "
               "--namespace monitoring create secret generic ha-secrets --from-file=secrets/`.\n";
    else if (!plan.platform.isKubernetes)
        out += "\nOnly the servers should be able to read these files.\n";
    return out + "\n";
}

/// Returns the README section with the findings of `halab check`, or an empty string if there are none.
std::string findingsSection(const ExportResult& exported)
{
    std::vector<std::string> items;
    for (const lint::CheckFinding& finding : exported.findings) {
        if (finding.rule == "lab-receiver-left")
            continue; // already listed under "What was left out"
        const auto& location = finding.location;
        items.push_back("`" + location.file + "`" +
            (location.line > 0 ? ", line " + std::to_string(location.line) : "") + ", " +
            std::string(lint::severityName(finding.severity)) + ": " + finding.message + " " + finding.fix);
    }
    return items.empty()
        ? std::string()
        : "## Still to do\n\n`halab check` found this in the exported files:\n\n" + markdownBulletList(items) + "\n";
}

constexpr std::string_view trialHeading = "## What was tried";

/// Returns two sections of the export's README: the results of testing the files in a simulation, and the commands with
/// which the user can verify the deployment.
std::string trialSection(const ExportResult& exported)
{
    std::string out = std::string(trialHeading) + "\n\n";
    if (exported.outcomes.empty())
        out += "Nothing. Nobody has seen these files work yet.\n";
    else
        out += "HA Lab read these files back and ran them in its simulated world, with its own servers. Stand-ins "
               "played your receivers and targets. It ran none of the commands below. Your times can differ by a "
               "scrape, an evaluation and a `group_interval`.\n\n";
    for (const PromiseOutcome& outcome : exported.outcomes)
        out += "- " + escapeLineForDisplay(describeOutcome(outcome)) + "\n";
    out += "\n## Prove that it works\n\nThe comment above each command says what you should see.\n\n```\n";
    for (const VerificationStep& proof : exported.verificationSteps)
        out += "# " + proof.expectedResult + "\n" + proof.command + "\n";
    return out + "```\n";
}

} // namespace

void recordTrialOutcomes(ExportResult& exported, std::vector<PromiseOutcome> outcomes)
{
    exported.outcomes = std::move(outcomes);
    for (VerificationStep& proof : exported.verificationSteps)
        for (const PromiseOutcome& outcome : exported.outcomes) {
            if (proof.promise != outcome.promise)
                continue;
            if (outcome.verdict == PromiseOutcome::Verdict::Held)
                proof.expectedResult += " In the trial, this took " + formatHumanDuration(outcome.elapsed) + ".";
            else
                proof.expectedResult += outcome.verdict == PromiseOutcome::Verdict::Failed
                    ? " In the trial, this DID NOT HOLD."
                    : " This could not be tried.";
        }
    const auto readme = std::ranges::find(exported.files, "README.md", &ExportedFile::path);
    if (readme == exported.files.end())
        return;
    AnnotatedLines& lines = readme->lines;
    lines.erase(std::ranges::find(lines, trialHeading, &AnnotatedLine::text), lines.end());
    std::ranges::move(linesOf(trialSection(exported)), std::back_inserter(lines));
}

void addReadme(const ExportTarget& target, const ExportPlan& plan, ExportResult& out)
{
    const bool needsReceiver = !plan.alertmanager.empty() && !plan.platform.hasTestReceiver && usesLabReceiver(plan);
    if (needsReceiver)
        out.omissionNotes.push_back("The receiver `" + plan.labReceiverHost +
            "`: notifications still go there. Set your own receiver in `alertmanager.yml`.");
    std::string text = std::string(exportReadmeMarker) + "\n\n# " + describeServerCounts(plan) + ", for " +
        std::string(target.name) + "\n\n" +
        (plan.platform.isForDebian ? "These files are written for the packages of Debian 12 and 13: Prometheus 2.42 or "
                                     "2.53, and Alertmanager "
                                     "0.25 or 0.28. Use the same release on all servers.\n\n"
                                   : "These files are written for Prometheus " + std::string(versions::prometheus) +
                    " and Alertmanager " + std::string(versions::alertmanager) +
                    ". If there is a newer patch release, use it on all servers.\n\n");
    if (!out.omissionNotes.empty())
        text += "## What was left out\n\n" + markdownBulletList(out.omissionNotes) + "\n";
    if (needsReceiver)
        text += "Or export again, and set the receivers with `--notifications=URL` and `--heartbeat=URL`.\n\n";
    addChangeNotes(plan, out);
    if (!out.changeNotes.empty())
        text += "## What was changed\n\n" + markdownBulletList(out.changeNotes) + "\n";
    text += findingsSection(out) + secretsSection(plan, out);
    if (plan.platform.hasTestReceiver && plan.machineCount() > 1)
        text += "## One machine\n\nAll servers run on one machine, so they fail together. This is fine for a test. For "
                "production, export again with `--target=compose-two-machines`, `debian` or `kubernetes`.\n\n";
    text +=
        "## Before others can reach it\n\nBy default, both programs work without passwords and without encryption. "
        "[`--web.config.file`](https://prometheus.io/docs/prometheus/latest/configuration/https/) adds TLS and "
        "passwords. [`--cluster.tls-config`](https://prometheus.io/docs/alerting/latest/https/) encrypts the traffic "
        "between the Alertmanagers.\n\n";
    addGeneratedFile(out, "README.md", text + trialSection(out));
    for (AnnotatedLine& line : out.files.back().lines)
        line = {.text = line.text};
}

} // namespace halab::deploy
