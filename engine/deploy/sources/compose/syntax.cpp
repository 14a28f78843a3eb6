#include "deploy/sources/compose/syntax.h"

#include "base/i18n.h"
#include "base/regex.h"
#include "deploy/sources/docker_network.h"
#include "deploy/sources/rendering.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <string_view>
#include <vector>

namespace halab::deploy::compose {

namespace {

/// Returns a node's own tag, such as "!reset", or an empty string. The YAML tree has no tags, so this reads the text.
std::string customTagOf(const ComposeContext& context, const yaml::Node& node, const std::string& file)
{
    static const Regex tag = *Regex::compile(R"(^(?:&\S+\s+)?(!\w+).*)");
    const bool isAlias = node.anchorLine > 0;
    std::string_view text = context.sourceFiles.lineAt({.file = file, .line = isAlias ? node.anchorLine : node.line});
    text.remove_prefix(
        std::min(text.size(), static_cast<std::size_t>((isAlias ? node.anchorColumn : node.column) - 1)));
    return tag.matches(text) ? tag.replaceAll(text, "$1") : std::string();
}

void addTagGaps(const ComposeContext& context, const yaml::Node& node, const std::string& file, std::vector<Gap>& gaps)
{
    if (const auto tag = customTagOf(context, node, file); !tag.empty())
        gaps.push_back(notEmulatedGap(tag, locationOf(node, file)));
    for (const yaml::Node& item : node.items)
        addTagGaps(context, item, file, gaps);
    for (const yaml::Member& member : node.members)
        addTagGaps(context, member.value, file, gaps);
}

/// Forgets what earlier files set for `key`. Returns false if that is not supported.
bool clearSetting(std::string_view key, ComposeService& service)
{
    if (key == "volumes") // `configs` and `secrets` are in the same list
        std::erase_if(service.volumes, [](const ContainerVolume& volume) { return !volume.isCopied; });
    else if (key == "ports")
        service.publishedPorts.clear();
    else if (key == "networks")
        service.networks.clear();
    else if (key == "command")
        service.command.reset();
    else
        return false;
    return true;
}

} // namespace

void addUnknownKeyGaps(const yaml::Node& definition, const std::string& file, ComposeService& service)
{
    static const Regex read = *Regex::compileAnchored(
        "image|build|entrypoint|command|env_file|environment|labels|ports|volumes|volumes_from|tmpfs|configs|secrets|"
        "network_mode|networks|container_name|hostname|links|extra_hosts|scale|deploy|profiles|extends");
    static const Regex irrelevant = *Regex::compileAnchored(
        "x-.*|annotations|attach|blkio_config|cap_add|cap_drop|cgroup.*|cpu.*|depends_on|develop|device.*|expose|"
        "group_add|healthcheck|init|ipc|logging|mem.*|oom_.*|pid|pids_limit|platform|privileged|pull_policy|read_only|"
        "restart|runtime|security_opt|shm_size|stdin_open|stop_grace_period|sysctls|tty|ulimits|user|userns_mode");
    for (const yaml::Member& member : definition.members)
        if (member.key.scalar.starts_with("dns"))
            service.gaps.push_back(customDnsGap(member.key.scalar, locationOf(member.key, file)));
        else if (!read.matches(member.key.scalar) && !irrelevant.matches(member.key.scalar))
            service.gaps.push_back({.reason = Gap::Reason::Skipped,
                .location = locationOf(member.key, file),
                .text = formatText(I18n::tr("HA Lab does not apply %1."), {member.key.scalar})});
}

yaml::Node applyMergeTags(
    const ComposeContext& context, yaml::Node definition, const std::string& file, ComposeService& service)
{
    if (const auto tag = customTagOf(context, definition, file); !tag.empty())
        service.gaps.push_back(notEmulatedGap(tag, locationOf(definition, file)));
    for (yaml::Member& member : definition.members) {
        const auto tag = customTagOf(context, member.value, file);
        if ((tag != "!override" && tag != "!reset") || !clearSetting(member.key.text(), service))
            addTagGaps(context, member.value, file, service.gaps);
        else if (tag == "!reset")
            member.value = {};
    }
    return definition;
}

} // namespace halab::deploy::compose
