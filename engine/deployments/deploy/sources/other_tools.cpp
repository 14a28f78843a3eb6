#include "deploy/sources/other_tools.h"

#include "base/ascii.h"
#include "base/i18n.h"
#include "base/text.h"
#include "deploy/sources/kubernetes/manifest.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace halab::deploy {

namespace {

bool containsAny(std::string_view text, std::initializer_list<std::string_view> words)
{
    return std::ranges::any_of(words, [&](std::string_view word) { return text.contains(word); });
}

bool hasYamlExtension(std::string_view name) { return name.ends_with(".yml") || name.ends_with(".yaml"); }

bool isNomadFile(std::string_view name, std::string_view text)
{
    return name.ends_with(".nomad") || (name.ends_with(".hcl") && containsAny(text, {"job \""}));
}

bool isTerraformFile(std::string_view name, std::string_view)
{
    return name.ends_with(".tf") || name.ends_with(".tofu") || name.ends_with(".tf.json") || name.ends_with(".tftpl");
}

bool isAnsibleFile(std::string_view name, std::string_view text)
{
    const bool isInAnsibleFolder = containsAny(name, {"roles/", "group_vars/", "host_vars/", "playbooks/"});
    const bool isPlay = containsAny(text, {"ansible.builtin."}) ||
        (containsAny(text, {"hosts:"}) && containsAny(text, {"roles:", "tasks:", "import_playbook:"}));
    // Tekton pipelines also have `tasks`.
    return ((hasYamlExtension(name) && isPlay) ||
               ((hasYamlExtension(name) || name.ends_with(".j2")) && isInAnsibleFolder)) &&
        !kubernetes::looksLikeManifest(text);
}

bool isNixFile(std::string_view name, std::string_view) { return name.ends_with(".nix"); }

bool isPuppetFile(std::string_view name, std::string_view text)
{
    return name.ends_with(".pp") || name.ends_with(".epp") ||
        (hasYamlExtension(name) && containsAny(text, {"\nprometheus::"}));
}

bool isJsonnetFile(std::string_view name, std::string_view)
{
    return name.ends_with(".jsonnet") || name.ends_with(".libsonnet");
}

/// A deployment tool whose files HA Lab recognizes but does not read.
struct UnsupportedTool {
    bool (*matchesFile)(std::string_view name, std::string_view text);
    std::string_view name;
    /// The untranslated message that tells the user what to check instead of this tool's files. %1 is the tool's name,
    /// and %2 is an example command.
    const char* advice;
};

constexpr const char* checkInstalledFilesAdvice =
    I18n::trNoop("HA Lab does not read %1. Check the files that it writes on the machines (/etc/prometheus, "
                 "/etc/systemd/system), or the running servers: %2");
constexpr const char* checkRenderedFilesAdvice =
    I18n::trNoop("HA Lab does not read %1. Check the manifests, values, units or "
                 "configuration files that it renders, or the running servers: %2");

constexpr std::array unsupportedTools{UnsupportedTool{isNomadFile, "Nomad", checkRenderedFilesAdvice},
    UnsupportedTool{isTerraformFile, "Terraform", checkRenderedFilesAdvice},
    UnsupportedTool{isAnsibleFile, "Ansible", checkInstalledFilesAdvice},
    UnsupportedTool{isNixFile, "NixOS", checkRenderedFilesAdvice},
    UnsupportedTool{isPuppetFile, "Puppet", checkInstalledFilesAdvice},
    UnsupportedTool{isJsonnetFile, "Jsonnet", checkRenderedFilesAdvice}};

/// Returns the number of the first line with a flag specific to Prometheus or Alertmanager, or 0 if there is none.
int findServerStartLine(std::string_view text)
{
    int number = 0;
    while (!text.empty()) {
        const auto line = trimmed(text.substr(0, text.find('\n')));
        text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
        ++number;
        const bool hasServerConfigFlag = containsAny(line, {"--config.file"}) &&
            containsAny(line, {"prometheus.y", "alertmanager.y", "prometheus --", "alertmanager --"});
        if (!line.starts_with('#') &&
            (hasServerConfigFlag || containsAny(line, {"--cluster.peer", "--storage.tsdb.path"})))
            return number;
    }
    return 0;
}

/// Returns a sort key for how relevant a file is to Prometheus and Alertmanager. The key's elements are:
/// 1. Whether the file starts either program.
/// 2. Whether the file name mentions either program.
/// 3. How often the text mentions the programs.
std::array<std::size_t, 3> relevanceOf(const std::string& name, const std::string& text)
{
    const std::string lower = lowerAscii(text);
    std::size_t mentions = 0;
    for (const std::string_view word : {"prometheus", "alertmanager"})
        for (auto at = lower.find(word); at != std::string::npos; at = lower.find(word, at + 1))
            ++mentions;
    const bool isNamed = mentionsServers(fileNameOf(name));
    return {findServerStartLine(text) > 0 ? 1U : 0U, isNamed ? 1U : 0U, mentions};
}

std::vector<Gap> unsupportedToolGaps(const DeploymentInput& input)
{
    std::vector<Gap> out;
    for (const UnsupportedToolUse& use : findUnsupportedTools(input))
        out.push_back({.reason = Gap::Reason::Skipped, .location = {.file = use.file}, .text = use.advice});
    return out;
}

/// Returns the input files that are already accounted for. A file counts if a deployment reader has used it, or if an
/// error or a note about missing information (Gap) refers to it.
std::set<std::string> handledFiles(const DeploymentInput& input)
{
    std::set<std::string> out = input.usedFiles;
    for (const DeployedServer& server : input.deployment.servers) {
        if (server.kind == ServerKind::Other)
            continue;
        out.insert(server.location.file);
        for (const ServerFlag& flag : server.flags)
            out.insert(flag.value.location.file);
    }
    for (const Gap& gap : input.deployment.gaps)
        out.insert(gap.location.file);
    for (const Error& error : input.errors)
        out.insert(error.file);
    return out;
}

} // namespace

bool mentionsServers(std::string_view text)
{
    return containsAny(lowerAscii(std::string(text)), {"prometheus", "alertmanager"});
}

std::vector<UnsupportedToolUse> findUnsupportedTools(const DeploymentInput& input)
{
    std::vector<UnsupportedToolUse> out;
    for (const UnsupportedTool& tool : unsupportedTools) {
        std::array<std::size_t, 3> bestRelevance{};
        std::string bestFile;
        for (const auto& [name, text] : input.files) {
            if (input.usedFiles.contains(name) || !tool.matchesFile(name, text))
                continue;
            if (const auto relevance = relevanceOf(name, text); relevance > bestRelevance) {
                bestRelevance = relevance;
                bestFile = name;
            }
        }
        if (!bestFile.empty())
            out.push_back({tool.name, bestFile, formatText(I18n::tr(tool.advice), {tool.name, liveCheckCommand})});
    }
    return out;
}

bool namesAlertmanagers(const ServerFlag& flag)
{
    return flag.name.starts_with("alertmanagers.") || flag.name == "notifier.url" || flag.name == "notifier.config" ||
        flag.name == "ruler.alertmanager-url";
}

Gap otherSenderGap(const std::string& name, const SourceLocation& location)
{
    return {.reason = Gap::Reason::Skipped,
        .location = location,
        .text = formatText(
            I18n::tr("%1 also sends alerts. HA Lab does not check its rules, or that it sends to every Alertmanager."),
            {name})};
}

void reportUnsupportedTools(DeploymentInput& input)
{
    const auto handled = handledFiles(input);
    auto& gaps = input.deployment.gaps;
    std::ranges::move(unsupportedToolGaps(input), std::back_inserter(gaps));
    for (const auto& file : input.files) {
        const auto belongsToTool = [&](const UnsupportedTool& tool) {
            return tool.matchesFile(file.first, file.second);
        };
        if (handled.contains(file.first) ||
            !containsAny(file.second, {"--config.file", "--cluster.", "--storage.tsdb."}) ||
            kubernetes::containsOnlyCrds(file.second) || std::ranges::any_of(unsupportedTools, belongsToTool))
            continue;
        if (const int line = findServerStartLine(file.second); line > 0)
            gaps.push_back({.reason = Gap::Reason::Skipped,
                .location = {.file = file.first, .line = line},
                .text =
                    formatText(I18n::tr("This looks like the start of a server, in a form that HA Lab does not read. "
                                        "Check the running servers: %1"),
                        {liveCheckCommand})});
    }
}

std::string explainNoServers(const DeploymentInput& input)
{
    const auto toolGaps = unsupportedToolGaps(input);
    if (!toolGaps.empty())
        return formatGapLine({.gap = toolGaps.front(), .servers = {}});
    const auto& gaps = input.deployment.gaps;
    const auto relevantGap = std::ranges::find_if(gaps,
        [](const Gap& gap) { return gap.reason != Gap::Reason::Unreadable || mentionsServers(gap.location.file); });
    if (relevantGap != gaps.end())
        return formatGapLine({.gap = *relevantGap, .servers = {}});
    return "no file here describes a Prometheus or an Alertmanager";
}

} // namespace halab::deploy
