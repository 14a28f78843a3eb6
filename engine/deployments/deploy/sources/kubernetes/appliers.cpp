#include "deploy/sources/kubernetes/appliers.h"

#include "deploy/paths.h"
#include "deploy/sources/commands.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace halab::deploy::kubernetes {

bool AppliedPath::covers(const std::string& file) const
{
    return file == path || folderOf(file) == path || (isRecursive && (path.empty() || file.starts_with(path + "/")));
}

std::vector<AppliedPath> findAppliedPaths(const DeploymentInput& input)
{
    std::vector<AppliedPath> out;
    for (const shell::ShellCommand& command : findScriptCommands(input, "kubectl")) {
        const auto has = [&](std::string_view word) {
            return std::ranges::contains(command.words, word, &SourceValue::value);
        };
        if (!has("apply") && !has("create") && !has("replace"))
            continue;
        const auto nameSpaces = optionValues(command, {"-n", "--namespace"});
        for (const SourceValue& path : optionValues(command, {"-f", "--filename", "-k", "--kustomize"})) {
            if (!path.known)
                continue;
            const std::string file = findFileUpwards(input, command.folder, path.value);
            out.push_back({.path = file.empty() ? resolvePath(command.folder, path.value) : file,
                .nameSpace = nameSpaces.empty() || !nameSpaces.back().known ? "" : nameSpaces.back().value,
                .isRecursive = has("-R") || has("--recursive")});
        }
    }
    return out;
}

void dropUnappliedDuplicates(const DeploymentInput& input, std::vector<ManifestCluster>& clusters)
{
    const auto keyOf = [](const Manifest& object) { return std::tuple(object.kind, object.nameSpace, object.name); };
    std::optional<std::vector<AppliedPath>> applied; // scripts are read only if there is a duplicate
    const auto isApplied = [&](const std::string& file) {
        if (!applied)
            applied = findAppliedPaths(input);
        return std::ranges::any_of(*applied, [&](const AppliedPath& path) { return path.covers(file); });
    };
    for (ManifestCluster& cluster : clusters) {
        if (!cluster.file.empty()) // a kustomization lists its files itself
            continue;
        std::map<std::tuple<std::string, std::string, std::string>, std::set<std::string>> files;
        for (const Manifest& object : cluster.objects)
            files[keyOf(object)].insert(object.location.file);
        std::erase_if(cluster.objects, [&](const Manifest& object) {
            const auto& definitions = files.at(keyOf(object));
            return definitions.size() > 1 && !isApplied(object.location.file) &&
                std::ranges::any_of(definitions, isApplied);
        });
    }
}

std::optional<GitOpsController> findGitOpsController(const std::vector<ManifestCluster>& clusters)
{
    std::optional<GitOpsController> out;
    std::set<std::string> nameSpaces;
    for (const ManifestCluster& cluster : clusters)
        for (const Manifest& object : cluster.objects) {
            const bool isFlux = object.group == "kustomize.toolkit.fluxcd.io" || object.kind == "HelmRelease";
            if (!isFlux && !(object.group == "argoproj.io" && object.kind.starts_with("Application")))
                continue;
            if (!out)
                out = {.name = isFlux ? "Flux" : "Argo CD", .location = object.location, .targetNamespace = {}};
            const yaml::Node* spec = yaml::memberOf(object.root.get(), "spec");
            nameSpaces.insert(isFlux ? yaml::memberText(spec, "targetNamespace")
                                     : yaml::memberText(yaml::memberOf(spec, "destination"), "namespace"));
        }
    nameSpaces.erase("");
    if (out && nameSpaces.size() == 1)
        out->targetNamespace = *nameSpaces.begin();
    return out;
}

} // namespace halab::deploy::kubernetes
