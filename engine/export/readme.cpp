// Writes an export's README.md: what the export contains, what it omits, and how to verify it.

#include "base/display_escape.h"
#include "base/durations.h"
#include "base/human_duration.h"
#include "base/text.h"
#include "export/markdown.h"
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
        out += "- " + escapeMarkdownLine(item) + "\n";
    return out;
}

std::string listSection(
    const std::string& title, const std::string& introduction, const std::vector<std::string>& items)
{
    return items.empty() ? ""
                         : "## " + title + "\n\n" + (introduction.empty() ? "" : introduction + "\n\n") +
            markdownBulletList(items) + "\n";
}

/// Returns what the user needs, with the needs that all targets share.
std::vector<std::string> allPrerequisites(
    const ExportTarget& target, const ExportPlan& plan, std::vector<std::string> items)
{
    if (target.needsMachineAddresses && plan.machineCount() > 1)
        items.emplace_back("Open ports between the machines: 9090, 9093 and 9094 for TCP, and 9094 for UDP.");
    if (const std::string size = plan.prometheus.flagValue("storage.tsdb.retention.size", "");
        !plan.platform.isKubernetes && !plan.prometheus.empty())
        items.push_back("For each Prometheus: a local disk for " +
            (size.empty() ? retentionTime(plan.prometheus) + " of samples."
                          : size + " of samples, and a quarter more for compaction."));
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        if (group->web.hasTls)
            items.push_back("A certificate for " + joined(group->members, ", ", [](const PlannedServer& member) {
                return markdownCode(member.host);
            }) + ", or for the `server_name` that your configuration sets.");
    if (!plan.isLab)
        items.emplace_back(
            "A copy of your samples and silences, if you want to keep them. The export contains no data.");
    return items;
}

/// Lists the machines with their servers. For a target without machines, lists those of the user's design.
std::string machinesSection(const ExportTarget& target, const ExportPlan& plan)
{
    std::vector<std::string> items;
    for (std::size_t i = 0; i < plan.machineCount(); ++i) {
        const ServerPlacement& placement = plan.machinePlacements[i];
        std::vector<std::string> servers;
        for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
            if (const PlannedServer* member = group->memberOnMachine(i))
                servers.push_back(member->name);
        const std::string rest =
            (placement.zone.empty() ? "" : " in " + markdownCode(placement.zone)) + ": " + joined(servers);
        if (target.needsMachineAddresses)
            items.push_back(markdownCode(plan.machineNames[i]) + " (" + plan.machineAddresses[i] + ")" + rest);
        else if (!placement.machine.empty())
            items.push_back(markdownCode(placement.machine) + rest);
    }
    return listSection("Machines",
        target.needsMachineAddresses
            ? ""
            : "Your design has these machines. This target does not tie a server to one of them.",
        items);
}

std::string secretsSection(const ExportPlan& plan, const ExportResult& exported)
{
    if (exported.secretNotes.empty())
        return {};
    std::string out =
        "## Secrets\n\nSecrets are never exported. Add these before the first start. Write files without a "
        "line end, for example with `printf %s 'password' > FILE`: some receivers would send it, too.\n\n" +
        markdownBulletList(exported.secretNotes);
    if (!plan.platform.isKubernetes)
        out += std::string("\nOnly the servers' user, ") + (plan.platform.isForDebian ? "prometheus" : "65534") +
            ", should be able to read these files.\n";
    out += "\n`.gitignore` keeps the secret files out of git. It does not protect a secret that you write into another "
           "file.\n";
    return out + "\n";
}

/// Returns the README section with the findings of `halab check`, or an empty string if there are none.
std::string findingsSection(const ExportPlan& plan, const ExportResult& exported)
{
    std::vector<std::string> items;
    for (const lint::CheckFinding& finding : exported.findings) {
        if (finding.rule == "lab-receiver-left")
            continue; // already listed under "What was left out"
        const auto& location = finding.location;
        items.push_back("`" + location.file + "`" +
            (location.line > 0 ? ", line " + std::to_string(location.line) : "") + ", " +
            std::string(lint::severityName(finding.severity)) + ": " + finding.message + " " + finding.fix);
        for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager})
            replaceAll(items.back(), programName(kind) + ".yml",
                plan.platform.containerOfFile(kind, programName(kind) + ".yml"));
    }
    return listSection("Still to do", "`halab check` found this in the exported files:", items);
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
        out += "- " + escapeMarkdownLine(describeOutcome(outcome)) + "\n";
    out += "\n## Prove that it works\n\nThe comment above each command says what you should see.\n\n```\n";
    for (const VerificationStep& proof : exported.verificationSteps)
        out += "# " + escapeLineForDisplay(proof.expectedResult) + "\n" + escapeLineForDisplay(proof.command) + "\n";
    return out + "```\n\n## Remove it\n\n`" + exported.removal.command + "` ends this monitoring. " +
        exported.removal.expectedResult + "\n";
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
            "`: " + (notifiesLabReceiver(plan) ? "notifications still go" : "the heartbeat goes") +
            " there, but it does not exist. Set your own receiver in `" +
            plan.platform.containerOfFile(ServerKind::Alertmanager, "alertmanager.yml") + "`.");
    std::string text = std::string(exportReadmeMarker) + "\n\n# " + describeServerCounts(plan) + ", for " +
        std::string(target.name) + "\n\n" +
        (plan.platform.isForDebian ? "These files are written for the packages of Debian 12 and 13: Prometheus 2.42 or "
                                     "2.53, and Alertmanager "
                                     "0.25 or 0.28. Use the same release on all servers.\n\n"
                                   : "These files are written for Prometheus " + std::string(versions::prometheus) +
                    " and Alertmanager " + std::string(versions::alertmanager) +
                    ". If there is a newer patch release, use it on all servers.\n\n");
    text +=
        listSection("Do not apply these files yet", "They have errors that your input does not have:", out.newErrors) +
        listSection("What you need", {}, allPrerequisites(target, plan, out.prerequisites)) +
        machinesSection(target, plan) + listSection("What was left out", {}, out.omissionNotes);
    if (needsReceiver)
        text += "Or export again, and set the receivers with `--notifications=URL` and `--heartbeat=URL`.\n\n";
    text += listSection("What was changed",
        "HA Lab read these files back, and compared their effective settings with those of your input.",
        out.changeNotes);
    text += findingsSection(plan, out) + secretsSection(plan, out);
    if (plan.platform.hasTestReceiver && plan.machineCount() > 1)
        text += "## One machine\n\nAll servers run on one machine, so they fail together. This is fine for a test. For "
                "production, export again with `--target=compose-two-machines`, `debian` or `kubernetes`.\n\n";
    if ((!plan.prometheus.empty() && !plan.prometheus.web.hasTls) ||
        (!plan.alertmanager.empty() && !plan.alertmanager.web.hasTls))
        text +=
            "## Before others can reach it\n\nBy default, both programs work without passwords and without encryption. "
            "[`--web.config.file`](https://prometheus.io/docs/prometheus/latest/configuration/https/) adds TLS and "
            "passwords. [`--cluster.tls-config`](https://prometheus.io/docs/alerting/latest/https/) encrypts the "
            "traffic "
            "between the Alertmanagers. An export keeps both if your input has them.\n\n";
    addGeneratedFile(out, "README.md", text + trialSection(out));
    for (AnnotatedLine& line : out.files.back().lines)
        line = {.text = line.text};
}

} // namespace halab::deploy
