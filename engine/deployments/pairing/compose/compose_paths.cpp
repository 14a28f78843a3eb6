#include "pairing/compose/compose_paths.h"

#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "deploy/paths.h"
#include "deploy/sources/compose/machines.h"
#include "pairing/machine_paths.h"

#include <algorithm>

namespace halab::pairing {

namespace {

using deploy::compose::ComposeService;

/// Returns a name of the input that no absolute path in a Compose file can equal.
std::string withoutRoot(const std::string& name) { return name.substr(name.starts_with('/') ? 1 : 0); }

std::string toMachinePath(const std::string& folder, const std::string& path)
{
    return path.starts_with('/') || path.starts_with('~') ? deploy::normalizePath(path) : pathFrom(folder, path);
}

ServicePaths::Mount toMount(const std::string& folder, const deploy::ContainerVolume& volume)
{
    const deploy::SourceValue& source = volume.source;
    const bool isKnown = source.known || (source.value.starts_with("~/") && !source.value.contains('$'));
    const bool isBindMount = volume.type == deploy::ContainerVolume::Type::Bind && !volume.document;
    return {.target = deploy::normalizePath(volume.target),
        .source = isBindMount && isKnown ? toMachinePath(folder, source.value) : "",
        .hasUnknownSource = !isKnown && !volume.document};
}

/// Adds the variables that `text` uses, and those that their lines in `dotEnv` use in turn.
void collectVariables(const std::string& text, const std::vector<std::string>& dotEnv, std::set<std::string>& out)
{
    std::set<std::string> used;
    deploy::interpolateVariables(text, {}, {}, &used);
    for (const std::string& name : used) {
        const auto setsIt = [&](const std::string& line) {
            return line.starts_with(name + "=") || line.starts_with("export " + name + "=");
        };
        if (const auto line = std::ranges::find_if(dotEnv, setsIt); line != dotEnv.end() && out.insert(name).second)
            collectVariables(*line, dotEnv, out);
    }
}

/// Returns the variables that the definition lists without a value, which Compose then takes from `.env`.
std::vector<std::string> listPassedVariables(const yaml::Node& definition)
{
    std::vector<std::string> out;
    for (const char* path : {"environment", "build.args"})
        if (const yaml::Node* entries = yaml::memberAt(&definition, path)) {
            for (const yaml::Node& item : entries->items)
                if (!item.scalar.contains('='))
                    out.push_back(item.scalar);
            for (const auto& [name, value] : entries->members)
                if (value.isNull())
                    out.push_back(name.scalar);
        }
    return out;
}

} // namespace

const ServicePaths::Mount* ServicePaths::findMount(const std::string& path) const
{
    const Mount* out = nullptr;
    for (const Mount& mount : mounts)
        if (isInFolder(mount.target, path) && (out == nullptr || mount.target.size() > out->target.size()))
            out = &mount;
    return out;
}

std::string ServicePaths::findSource(const std::string& path) const
{
    const Mount* mount = findMount(path);
    if (mount == nullptr || mount->source.empty())
        return {};
    const std::string out = deploy::resolvePath(mount->source, pathFrom(mount->target, path));
    return out.empty() ? "." : out;
}

std::vector<std::string> ServicePaths::listAll() const
{
    auto out = environmentFiles;
    out.append_range(buildPaths);
    for (const Mount& mount : mounts)
        if (!mount.source.empty())
            out.push_back(mount.source);
    return out;
}

std::map<std::string, ServicePaths> readServicePaths(
    const std::map<std::string, std::string>& files, const deploy::compose::ComposeProject& project)
{
    deploy::DeploymentInput input;
    for (const auto& [name, text] : files)
        input.files.emplace(withoutRoot(name), text);
    deploy::compose::ComposeProject relative{.folder = withoutRoot(project.folder), .site = {}, .files = {}};
    std::ranges::transform(project.files, std::back_inserter(relative.files), withoutRoot);
    deploy::compose::TopLevelElements topLevel;
    std::set<std::string> referenced;
    deploy::compose::readServices(input, relative, {}, topLevel, &referenced);
    auto variables = deploy::compose::findMachines(input, relative, referenced).front().variables;
    variables.try_emplace("PWD", deploy::SourceValue{.value = ".", .location = {}});
    variables.try_emplace("HOME", deploy::SourceValue{.value = "~", .location = {}});
    const auto dotEnv = splitAt(input.files[deploy::resolvePath(relative.folder, ".env")], '\n');

    std::map<std::string, ServicePaths> out;
    for (const ComposeService& service : deploy::compose::readServices(input, relative, variables, topLevel, nullptr)) {
        ServicePaths& paths = out[service.name];
        for (const deploy::ContainerVolume& volume : service.volumes)
            paths.mounts.push_back(toMount(relative.folder, volume));
        if (!service.dockerfile.empty())
            paths.buildPaths = {toMachinePath(relative.folder, service.buildContext),
                toMachinePath(relative.folder, service.dockerfile)};
        std::set<std::string> definingFiles(relative.files.begin(), relative.files.end());
        definingFiles.insert(service.location.file);
        for (const std::string& file : definingFiles)
            for (const deploy::SourceDocument& document : deploy::documentsOf(input, file)) {
                const yaml::Node* node = yaml::memberOf(yaml::memberOf(document.root.get(), "services"), service.name);
                if (node == nullptr)
                    continue;
                collectVariables(yaml::canonicalYaml(*node), dotEnv, paths.variables);
                for (const std::string& name : listPassedVariables(*node))
                    collectVariables("${" + name + "}", dotEnv, paths.variables);
                for (const std::string& name : listReferences(*node, "env_file", "path"))
                    paths.environmentFiles.push_back(
                        deploy::normalizePath(deploy::interpolateVariables(name, {}, variables).value));
            }
    }
    return out;
}

std::vector<std::string> listReferences(const yaml::Node& definition, std::string_view key, std::string_view nameKey)
{
    std::vector<std::string> out;
    const yaml::Node* node = yaml::memberOf(&definition, key);
    if (node == nullptr)
        return out;
    if (node->kind == yaml::Node::Kind::Scalar)
        out.push_back(node->scalar);
    for (const yaml::Node& item : node->items)
        out.push_back(item.members.empty() ? item.scalar : yaml::memberText(&item, nameKey));
    for (const yaml::Member& member : node->members)
        out.push_back(member.key.scalar);
    return out;
}

} // namespace halab::pairing
