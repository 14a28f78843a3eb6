// Writes an export's README.md: what the export contains, what it omits, and how to verify it.

#include "base/durations.h"
#include "base/human_duration.h"
#include "base/visible.h"
#include "export/reasons.h"
#include "export/versions.h"
#include "export/writers.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy {

namespace readme_detail {

std::string listOf(const std::vector<std::string>& items)
{
    std::string out;
    for (const std::string& item : items)
        out += "- " + item + "\n";
    return out;
}

/// Describes a changed line that cannot be quoted by its file and line number. Matches by suffix, because a manifest
/// indents the line further.
std::string whereChanged(const Line& line, const Export& written)
{
    const auto isIt = [&](const Line& one) { return one.text.ends_with(line.text); };
    for (const WrittenFile& file : written.files)
        if (const auto found = std::ranges::find_if(file.lines, isIt); found != file.lines.end())
            return "Line " + std::to_string(found - file.lines.begin() + 1) + " of `" + file.path + "` has changed";
    return "A long line has changed";
}

/// Adds notes about the changed lines of the user's files, grouped by reason. Skips labs, whose values the user did not
/// choose.
void addChanges(const Plan& plan, Export& written)
{
    constexpr std::size_t shownMost = 3, longest = 100;
    std::vector<std::pair<std::string_view, std::vector<std::string>>> changes;
    const auto add = [&](const Line& line) {
        const auto trimmed = [](const std::string& text) { return text.substr(std::min(indentOf(text), text.size())); };
        const auto may = [](const std::string& text) {
            return text.size() <= longest && text.find('`') == std::string::npos;
        };
        const bool isSecret = line.reason.says == reasons::secret.says ||
            line.text.find("secrets/") != std::string::npos || line.text.find(replaceMe) != std::string::npos;
        if (line.origin != Line::Origin::Changed || isSecret || line.reason.says == reasons::notInDebian.says)
            return;
        auto reason = std::ranges::find(changes, line.reason.says, [](const auto& one) { return one.first; });
        if (reason == changes.end())
            reason = changes.emplace(changes.end(), line.reason.says, std::vector<std::string>{});
        const std::string before = trimmed(line.before), now = trimmed(line.text);
        const std::string text =
            may(before) && may(now) ? "`" + before + "` is now `" + now + "`" : whereChanged(line, written);
        if (std::ranges::find(reason->second, text) == reason->second.end())
            reason->second.push_back(text);
    };
    const Server* first = plan.prometheus.empty() ? nullptr : plan.prometheus.members.front().server;
    const bool isMade = first != nullptr && first->isOperated; // the operator generated its prometheus.yml
    for (const Fleet* fleet : {isMade ? &plan.alertmanager : &plan.prometheus, &plan.alertmanager})
        for (const ConfigFiles& files : plan.isLab ? std::vector<ConfigFiles>{} : fleet->files)
            for (const WrittenFile& file : files)
                std::ranges::for_each(file.lines, add);
    for (const auto& [reason, texts] : changes) {
        std::string& out = written.changed.emplace_back();
        for (std::size_t i = 0; i < std::min(texts.size(), shownMost); ++i)
            out += (i == 0 ? "" : ", ") + texts[i];
        out += (texts.size() > shownMost ? ", and " + std::to_string(texts.size() - shownMost) + " more" : "") + ". " +
            std::string(reason);
    }
}

std::string secretsPart(const Plan& plan, const Export& written)
{
    if (written.secrets.empty())
        return {};
    std::string out =
        "## Secrets\n\nSecrets are never exported. Add these before the first start. Write files without a "
        "line end, for example with `printf %s 'password' > FILE`: some receivers would send it, too.\n\n" +
        listOf(written.secrets);
    if (plan.manner.secretsFolder != "secrets/")
        out += "\nThen run `kubectl create namespace monitoring`, if the namespace does not exist, and `kubectl "
               "--namespace monitoring create secret generic ha-secrets --from-file=secrets/`.\n";
    else if (!plan.manner.isCluster)
        out += "\nOnly the servers should be able to read these files.\n";
    return out + "\n";
}

/// Returns the README section with the findings of `halab check`, or an empty string if there are none.
std::string findingsPart(const Export& written)
{
    std::vector<std::string> items;
    for (const lint::Finding& finding : written.findings) {
        if (finding.rule == "lab-receiver-left")
            continue; // already listed under "What was left out"
        const auto& place = finding.place;
        items.push_back("`" + place.file + "`" + (place.line > 0 ? ", line " + std::to_string(place.line) : "") + ", " +
            std::string(lint::severityName(finding.severity)) + ": " + finding.message + " " + finding.fix);
    }
    return items.empty()
        ? std::string()
        : "## Still to do\n\n`halab check` found this in the exported files:\n\n" + listOf(items) + "\n";
}

constexpr std::string_view trialHead = "## What was tried";

/// Returns the README sections with the trial's outcomes and the verification commands.
std::string trialPart(const Export& written)
{
    std::string out = std::string(trialHead) + "\n\n";
    if (written.outcomes.empty())
        out += "Nothing. Nobody has seen these files work yet.\n";
    else
        out += "HA Lab read these files back and ran them in its simulated world, with its own servers. Stand-ins "
               "played your receivers and targets. It ran none of the commands below. Your times can differ by a "
               "scrape, an evaluation and a `group_interval`.\n\n";
    for (const Outcome& outcome : written.outcomes)
        out += "- " + visibleLine(sentenceOf(outcome)) + "\n";
    out += "\n## Prove that it works\n\nThe comment above each command says what you should see.\n\n```\n";
    for (const Proof& proof : written.proofs)
        out += "# " + proof.shows + "\n" + proof.command + "\n";
    return out + "```\n";
}

} // namespace readme_detail

void setOutcomes(Export& what, std::vector<Outcome> outcomes)
{
    what.outcomes = std::move(outcomes);
    for (Proof& proof : what.proofs)
        for (const Outcome& outcome : what.outcomes) {
            if (proof.promise != outcome.promise)
                continue;
            if (outcome.verdict == Outcome::Verdict::Held)
                proof.shows += " In the trial, this took " + formatHumanDuration(outcome.waited) + ".";
            else
                proof.shows += outcome.verdict == Outcome::Verdict::Failed ? " In the trial, this DID NOT HOLD."
                                                                           : " This could not be tried.";
        }
    const auto readme = std::ranges::find(what.files, "README.md", &WrittenFile::path);
    if (readme == what.files.end())
        return;
    Lines& lines = readme->lines;
    lines.erase(std::ranges::find(lines, readme_detail::trialHead, &Line::text), lines.end());
    std::ranges::move(linesOf(readme_detail::trialPart(what)), std::back_inserter(lines));
}

void addReadme(const Target& target, const Plan& plan, Export& out)
{
    namespace detail = readme_detail;
    const bool needsReceiver = !plan.alertmanager.empty() && !plan.manner.hasReceiver && namesReceiver(plan);
    if (needsReceiver)
        out.leftOut.push_back("The receiver `" + plan.receiver +
            "`: notifications still go there. Set your own receiver in `alertmanager.yml`.");
    std::string text = std::string(exportMark) + "\n\n# " + serversInWords(plan) + ", for " + std::string(target.name) +
        "\n\n" +
        (plan.manner.isForDebian ? "These files are written for the packages of Debian 12 and 13: Prometheus 2.42 or "
                                   "2.53, and Alertmanager "
                                   "0.25 or 0.28. Use the same release on all servers.\n\n"
                                 : "These files are written for Prometheus " + std::string(versions::prometheus) +
                    " and Alertmanager " + std::string(versions::alertmanager) +
                    ". If there is a newer patch release, use it on all servers.\n\n");
    if (!out.leftOut.empty())
        text += "## What was left out\n\n" + detail::listOf(out.leftOut) + "\n";
    if (needsReceiver)
        text += "Or export again, and set the receivers with `--notifications=URL` and `--heartbeat=URL`.\n\n";
    detail::addChanges(plan, out);
    if (!out.changed.empty())
        text += "## What was changed\n\n" + detail::listOf(out.changed) + "\n";
    text += detail::findingsPart(out) + detail::secretsPart(plan, out);
    if (plan.manner.hasReceiver && plan.machineCount() > 1)
        text += "## One machine\n\nAll servers run on one machine, so they fail together. This is fine for a test. For "
                "production, export again with `--target=compose-two-machines`, `debian` or `kubernetes`.\n\n";
    text +=
        "## Before others can reach it\n\nBy default, both programs work without passwords and without encryption. "
        "[`--web.config.file`](https://prometheus.io/docs/prometheus/latest/configuration/https/) adds TLS and "
        "passwords. [`--cluster.tls-config`](https://prometheus.io/docs/alerting/latest/https/) encrypts the traffic "
        "between the Alertmanagers.\n\n";
    addNew(out, "README.md", text + detail::trialPart(out));
    for (Line& line : out.files.back().lines)
        line = {.text = line.text};
}

} // namespace halab::deploy
