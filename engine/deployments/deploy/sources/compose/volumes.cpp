#include "deploy/sources/compose/volumes.h"

#include "base/i18n.h"
#include "deploy/paths.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <utility>

namespace halab::deploy::compose {

namespace {

/// Sets the global name of a named volume, and whether it is on a network file system.
void resolveNamedVolume(const ComposeContext& context, ContainerVolume& volume)
{
    const auto found = context.topLevel->volumes.find(volume.source.value);
    const auto* node = found == context.topLevel->volumes.end() ? nullptr : found->second.node;
    const auto* external = memberOf(node, "external");
    const bool isExternal = external != nullptr && external->scalar != "false";
    const auto* name = memberOf(node, "name");
    if (name != nullptr)
        volume.source =
            interpolateVariables(name->scalar, volume.source.location, *context.variables, context.referencedVariables);
    else if (!isExternal)
        volume.source.value = context.site + "/" + volume.source.value;
    const auto* options = memberOf(node, "driver_opts");
    const auto* type = memberOf(options, "type");
    const bool isNetworkType = type != nullptr && (type->scalar.starts_with("nfs") || type->scalar == "cifs");
    const bool isLocal = !isExternal && options == nullptr && memberOf(node, "driver") == nullptr;
    volume.isNetworkFileSystem = isNetworkType ? Tristate::Yes : isLocal ? Tristate::No : Tristate::Unknown;
}

void resolveVolumeSource(const ComposeContext& context, const std::string& file, ContainerVolume& volume)
{
    if (volume.source.value.empty())
        volume.type = ContainerVolume::Type::Anonymous;
    else if (volume.type == ContainerVolume::Type::Bind && volume.source.value.starts_with('~'))
        volume.source.known = false;
    else if (volume.type == ContainerVolume::Type::Bind)
        volume.source.value = resolvePath(context.baseFolderOf(file), volume.source.value);
    else if (volume.type == ContainerVolume::Type::Named)
        resolveNamedVolume(context, volume);
}

ContainerVolume parseLongVolumeSyntax(const ComposeContext& context, const yaml::Node& node, const std::string& file)
{
    const auto part = [&](std::string_view key) {
        const auto* value = memberOf(&node, key);
        return value == nullptr ? SourceValue{.value = {}, .location = locationOf(node, file)}
                                : interpolateVariables(value->scalar, locationOf(*value, file), *context.variables,
                                      context.referencedVariables);
    };
    const std::string type = part("type").value;
    ContainerVolume out;
    out.type = type == "bind" ? ContainerVolume::Type::Bind
        : type == "tmpfs"     ? ContainerVolume::Type::Tmpfs
                              : ContainerVolume::Type::Named;
    out.source = part("source");
    if (out.source.value.empty())
        out.source = part("src");
    out.target = part("target").value;
    return out;
}

} // namespace

ContainerVolume readVolumeMount(
    const ComposeContext& context, const yaml::Node& node, const std::string& file, std::vector<Gap>& gaps)
{
    const SourceLocation location = locationOf(node, file);
    ContainerVolume out = node.kind == yaml::Node::Kind::Map
        ? parseLongVolumeSyntax(context, node, file)
        : parseVolume(interpolateVariables(node.scalar, location, *context.variables, context.referencedVariables));
    out.location = location;
    out.source.location = location;
    if (!out.source.known)
        return out;
    if (out.type == ContainerVolume::Type::Named && !out.source.value.empty() &&
        !context.topLevel->volumes.contains(out.source.value))
        gaps.push_back({.reason = Gap::Reason::Unknown,
            .location = location,
            .text = formatText(
                I18n::tr("No file that was read declares the volume %1. Compose refuses an undeclared volume."),
                {out.source.value})});
    resolveVolumeSource(context, file, out);
    if (const auto* subpath = memberOf(memberOf(&node, "volume"), "subpath")) {
        const auto folder =
            interpolateVariables(subpath->scalar, location, *context.variables, context.referencedVariables);
        out.source.value += "/" + normalizePath(folder.value);
        out.source.known = out.source.known && folder.known;
    }
    return out;
}

ContainerVolume readConfigMount(const ComposeContext& context, const yaml::Node& node, const std::string& file,
    const std::map<std::string, TopLevelElements::Entry>& definitions, const std::string& defaultFolder)
{
    const auto* source = node.kind == yaml::Node::Kind::Map ? memberOf(&node, "source") : &node;
    const auto* target = memberOf(&node, "target");
    const std::string name = source == nullptr ? "" : source->scalar;
    ContainerVolume out;
    out.location = locationOf(node, file);
    out.isCopied = true; // Swarm configs are immutable
    out.source = {.value = name, .location = out.location, .known = false};
    out.target = resolvePath(defaultFolder, target == nullptr ? name : target->scalar);
    const auto found = definitions.find(name);
    if (found == definitions.end())
        return out;
    const auto& [definition, definedIn] = found->second;
    if (const auto* path = memberOf(definition, "file")) {
        out.source = interpolateVariables(
            path->scalar, locationOf(*path, definedIn), *context.variables, context.referencedVariables);
        out.source.value = resolvePath(context.baseFolderOf(definedIn), out.source.value);
    } else if (const auto* content = memberOf(definition, "content")) {
        auto interpolated = *content;
        interpolated.scalar = interpolateVariables(
            content->scalar, locationOf(*content, definedIn), *context.variables, context.referencedVariables)
                                  .value;
        out.document = embeddedDocument(documentOf(*context.input, definedIn), interpolated);
    }
    return out;
}

void addVolume(std::vector<ContainerVolume>& volumes, ContainerVolume volume)
{
    const auto existing = std::ranges::find(volumes, volume.target, &ContainerVolume::target);
    if (existing == volumes.end())
        volumes.push_back(std::move(volume));
    else
        *existing = std::move(volume);
}

} // namespace halab::deploy::compose
