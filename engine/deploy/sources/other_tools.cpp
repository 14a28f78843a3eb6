#include "deploy/sources/other_tools.h"

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "deploy/sources/kubernetes/manifest.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace halab::deploy {

namespace other_tools {

bool hasOne(std::string_view text, std::initializer_list<std::string_view> words)
{
    return std::ranges::any_of(words, [&](std::string_view word) { return text.find(word) != std::string_view::npos; });
}

bool isYaml(std::string_view name) { return name.ends_with(".yml") || name.ends_with(".yaml"); }

bool isNomads(std::string_view name, std::string_view text)
{
    return name.ends_with(".nomad") || (name.ends_with(".hcl") && hasOne(text, {"job \""}));
}

bool isTerraforms(std::string_view name, std::string_view)
{
    return name.ends_with(".tf") || name.ends_with(".tofu") || name.ends_with(".tf.json") || name.ends_with(".tftpl");
}

bool isAnsibles(std::string_view name, std::string_view text)
{
    const bool isInPlace = hasOne(name, {"roles/", "group_vars/", "host_vars/", "playbooks/"});
    const bool isPlay = hasOne(text, {"ansible.builtin."}) ||
        (hasOne(text, {"hosts:"}) && hasOne(text, {"roles:", "tasks:", "import_playbook:"}));
    // Tekton pipelines also have `tasks`.
    return ((isYaml(name) && isPlay) || ((isYaml(name) || name.ends_with(".j2")) && isInPlace)) &&
        !kubernetes::looksLikeManifest(text);
}

bool isNixs(std::string_view name, std::string_view) { return name.ends_with(".nix"); }

bool isPuppets(std::string_view name, std::string_view text)
{
    return name.ends_with(".pp") || name.ends_with(".epp") || (isYaml(name) && hasOne(text, {"\nprometheus::"}));
}

bool isJsonnets(std::string_view name, std::string_view)
{
    return name.ends_with(".jsonnet") || name.ends_with(".libsonnet");
}

/// A deployment tool whose files HA Lab recognizes but does not read.
struct Tool {
    bool (*isFileOf)(std::string_view name, std::string_view text);
    std::string_view name;
    /// Untranslated message; %1 is the tool's name and %2 an example command.
    const char* advice;
};

constexpr const char* onMachines =
    Words::marked("HA Lab does not read %1. Check the files that it writes on the machines (/etc/prometheus, "
                  "/etc/systemd/system), or the running servers: %2");
constexpr const char* rendered = Words::marked("HA Lab does not read %1. Check the manifests, values, units or "
                                               "configuration files that it renders, or the running servers: %2");

constexpr std::array tools{Tool{isNomads, "Nomad", rendered}, Tool{isTerraforms, "Terraform", rendered},
    Tool{isAnsibles, "Ansible", onMachines}, Tool{isNixs, "NixOS", rendered}, Tool{isPuppets, "Puppet", onMachines},
    Tool{isJsonnets, "Jsonnet", rendered}};

constexpr std::string_view servers = "halab check http://PROMETHEUS:9090 http://ALERTMANAGER:9093";

/// Returns the number of the first line with a flag specific to Prometheus or Alertmanager, or 0 if there is none.
int lineOfStart(std::string_view text)
{
    int number = 0;
    while (!text.empty()) {
        const auto line = trimmed(text.substr(0, text.find('\n')));
        text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
        ++number;
        const bool isItsFile = hasOne(line, {"--config.file"}) &&
            hasOne(line, {"prometheus.y", "alertmanager.y", "prometheus --", "alertmanager --"});
        if (!line.starts_with('#') && (isItsFile || hasOne(line, {"--cluster.peer", "--storage.tsdb.path"})))
            return number;
    }
    return 0;
}

/// Returns a sort key for the relevance of a file: whether it starts a server, whether its name mentions one, and the
/// number of mentions in its text.
std::array<std::size_t, 3> weightOf(const std::string& name, const std::string& text)
{
    const std::string lower = lowerAscii(text);
    std::size_t mentions = 0;
    for (const std::string_view word : {"prometheus", "alertmanager"})
        for (auto at = lower.find(word); at != std::string::npos; at = lower.find(word, at + 1))
            ++mentions;
    const bool isNamed = speaksOfServers(fileNameOf(name));
    return {lineOfStart(text) > 0 ? 1U : 0U, isNamed ? 1U : 0U, mentions};
}

std::vector<Gap> gapsOfTools(const Reading& reading)
{
    std::vector<Gap> out;
    for (const Tool& tool : tools) {
        std::array<std::size_t, 3> most{};
        std::string best;
        for (const auto& [name, text] : reading.files) {
            if (reading.used.contains(name) || !tool.isFileOf(name, text))
                continue;
            if (const auto weight = weightOf(name, text); weight > most) {
                most = weight;
                best = name;
            }
        }
        if (!best.empty())
            out.push_back({.why = Gap::Why::PassedOver,
                .place = {.file = best},
                .text = filled(Words::tr(tool.advice), {tool.name, servers})});
    }
    return out;
}

/// Returns the files that a source has used, or that already have a gap or an error.
std::set<std::string> filesTold(const Reading& reading)
{
    std::set<std::string> out = reading.used;
    for (const Server& server : reading.deployment.servers) {
        if (server.kind == Kind::Other)
            continue;
        out.insert(server.place.file);
        for (const Flag& flag : server.flags)
            out.insert(flag.value.place.file);
    }
    for (const Gap& gap : reading.deployment.gaps)
        out.insert(gap.place.file);
    for (const Error& error : reading.errors)
        out.insert(error.file);
    return out;
}

} // namespace other_tools

bool speaksOfServers(std::string_view text)
{
    return other_tools::hasOne(lowerAscii(std::string(text)), {"prometheus", "alertmanager"});
}

void noteOtherTools(Reading& reading)
{
    using namespace other_tools;
    const auto told = filesTold(reading);
    auto& gaps = reading.deployment.gaps;
    std::ranges::move(gapsOfTools(reading), std::back_inserter(gaps));
    for (const auto& file : reading.files) {
        const auto isIts = [&](const Tool& tool) { return tool.isFileOf(file.first, file.second); };
        if (told.contains(file.first) || !hasOne(file.second, {"--config.file", "--cluster.", "--storage.tsdb."}) ||
            kubernetes::holdsOnlyDefinitions(file.second) || std::ranges::any_of(tools, isIts))
            continue;
        if (const int line = lineOfStart(file.second); line > 0)
            gaps.push_back({.why = Gap::Why::PassedOver,
                .place = {.file = file.first, .line = line},
                .text = filled(Words::tr("This looks like the start of a server, in a form that HA Lab does not read. "
                                         "Check the running servers: %1"),
                    {servers})});
    }
}

std::string whyNothingIsThere(const Reading& reading)
{
    const auto tools = other_tools::gapsOfTools(reading);
    if (!tools.empty())
        return asLine({.gap = tools.front(), .servers = {}});
    const auto& gaps = reading.deployment.gaps;
    const auto about = std::ranges::find_if(
        gaps, [](const Gap& gap) { return gap.why != Gap::Why::Unreadable || speaksOfServers(gap.place.file); });
    if (about != gaps.end())
        return asLine({.gap = *about, .servers = {}});
    return "no file here describes a Prometheus or an Alertmanager";
}

} // namespace halab::deploy
