#include "deploy/sources/compose/syntax.h"

#include "base/regex.h"
#include "deploy/fields/tables.h"
#include "deploy/sources/docker_network.h"
#include "deploy/sources/rendering.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <iterator>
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
    std::ranges::move(fields::composeService().findGaps(&definition, file), std::back_inserter(service.gaps));
    for (const yaml::Member& member : definition.members)
        if (member.key.scalar.starts_with("dns"))
            service.gaps.push_back(customDnsGap(member.key.scalar, locationOf(member.key, file)));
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
