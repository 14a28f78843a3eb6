#include "deploy/sources/compose/volumes.h"

#include "deploy/paths.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <utility>

namespace halab::deploy::compose {

namespace {

/// Sets the global name of a named volume, and whether it is on a network file system.
void resolveNamed(const Context& context, Volume& volume)
{
    const auto found = context.shared->volumes.find(volume.source.value);
    const auto* node = found == context.shared->volumes.end() ? nullptr : found->second.node;
    const auto* external = memberOf(node, "external");
    const bool isExternal = external != nullptr && external->scalar != "false";
    const auto* name = memberOf(node, "name");
    if (name != nullptr)
        volume.source = withVariables(name->scalar, volume.source.place, *context.variables, context.used);
    else if (!isExternal)
        volume.source.value = context.site + "/" + volume.source.value;
    const auto* options = memberOf(node, "driver_opts");
    const auto* type = memberOf(options, "type");
    const bool isOfNetwork = type != nullptr && (type->scalar.starts_with("nfs") || type->scalar == "cifs");
    const bool isLocal = !isExternal && options == nullptr && memberOf(node, "driver") == nullptr;
    volume.isNetworkFileSystem = isOfNetwork ? Answer::Yes : isLocal ? Answer::No : Answer::Unknown;
}

void resolve(const Context& context, const std::string& file, Volume& volume)
{
    if (volume.source.value.empty())
        volume.type = Volume::Type::Anonymous;
    else if (volume.type == Volume::Type::Folder && volume.source.value.starts_with('~'))
        volume.source.known = false;
    else if (volume.type == Volume::Type::Folder)
        volume.source.value = pathFrom(folderOf(file), volume.source.value);
    else if (volume.type == Volume::Type::Named)
        resolveNamed(context, volume);
}

Volume fromParts(const Context& context, const yaml::Node& node, const std::string& file)
{
    const auto part = [&](std::string_view key) {
        const auto* value = memberOf(&node, key);
        return value == nullptr ? Text{.value = {}, .place = placeOf(node, file)}
                                : withVariables(value->scalar, placeOf(*value, file), *context.variables, context.used);
    };
    const std::string type = part("type").value;
    Volume out;
    out.type = type == "bind" ? Volume::Type::Folder : type == "tmpfs" ? Volume::Type::Memory : Volume::Type::Named;
    out.source = part("source");
    if (out.source.value.empty())
        out.source = part("src");
    out.target = part("target").value;
    return out;
}

} // namespace

Volume volumeOf(const Context& context, const yaml::Node& node, const std::string& file)
{
    const Place place = placeOf(node, file);
    Volume out = node.kind == yaml::Node::Kind::Map
        ? fromParts(context, node, file)
        : readVolume(withVariables(node.scalar, place, *context.variables, context.used));
    out.place = place;
    out.source.place = place;
    if (out.source.known)
        resolve(context, file, out);
    return out;
}

Volume configOf(const Context& context, const yaml::Node& node, const std::string& file,
    const std::map<std::string, Shared::Entry>& shared, const std::string& folder)
{
    const auto* source = node.kind == yaml::Node::Kind::Map ? memberOf(&node, "source") : &node;
    const auto* target = memberOf(&node, "target");
    const std::string name = source == nullptr ? "" : source->scalar;
    Volume out;
    out.place = placeOf(node, file);
    out.isCopied = true; // Swarm configs are immutable
    out.source = {.value = name, .place = out.place, .known = false};
    out.target = pathFrom(folder, target == nullptr ? name : target->scalar);
    const auto found = shared.find(name);
    if (found == shared.end())
        return out;
    const auto& [definition, definedIn] = found->second;
    if (const auto* path = memberOf(definition, "file")) {
        out.source = withVariables(path->scalar, placeOf(*path, definedIn), *context.variables, context.used);
        out.source.value = pathFrom(folderOf(definedIn), out.source.value);
    } else if (const auto* content = memberOf(definition, "content")) {
        auto written = *content;
        written.scalar =
            withVariables(content->scalar, placeOf(*content, definedIn), *context.variables, context.used).value;
        out.document = embeddedDocument(documentOf(*context.reading, definedIn), written);
    }
    return out;
}

void addVolume(std::vector<Volume>& volumes, Volume volume)
{
    const auto same = std::ranges::find(volumes, volume.target, &Volume::target);
    if (same == volumes.end())
        volumes.push_back(std::move(volume));
    else
        *same = std::move(volume);
}

} // namespace halab::deploy::compose
