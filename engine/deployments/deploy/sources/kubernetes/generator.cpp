#include "deploy/sources/kubernetes/generator.h"

#include "deploy/paths.h"
#include "deploy/sources/variables.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

SourceDocument loadGeneratorFile(DeploymentInput& input, const std::string& folder, const std::string& name)
{
    const std::string path = resolvePath(folder, name);
    input.usedFiles.insert(path);
    return documentOf(input, path);
}

/// Adds the `files`, `envs` and `literals` of a kustomization's configMapGenerator or secretGenerator entry to `out`.
void addGeneratorData(DeploymentInput& input, const SourceDocument& kustomization, const yaml::Node& entry,
    const std::string& folder, std::map<std::string, SourceDocument>& out)
{
    for (const auto& item : itemsOf(memberOf(&entry, "files"))) {
        const auto equals = item.scalar.find('=');
        const std::string path = equals == std::string::npos ? item.scalar : item.scalar.substr(equals + 1);
        const std::string key(equals == std::string::npos ? fileNameOf(path) : item.scalar.substr(0, equals));
        out[key] = loadGeneratorFile(input, folder, path);
    }
    for (const auto& item : itemsOf(memberOf(&entry, "envs"))) {
        const SourceDocument file = loadGeneratorFile(input, folder, item.scalar);
        for (const auto& [name, value] : readEnvironmentFile(file.text, file.location.file, {}, &input.deployment.gaps))
            out[name] = {.text = value.value, .location = value.location, .root = nullptr, .known = value.known};
    }
    for (const auto& item : itemsOf(memberOf(&entry, "literals"))) {
        const auto equals = item.scalar.find('=');
        if (equals == std::string::npos)
            continue;
        yaml::Node value = item;
        value.scalar = item.scalar.substr(equals + 1);
        out[item.scalar.substr(0, equals)] = embeddedDocument(kustomization, value);
    }
}

/// Runs one kustomize generator, such as "configMapGenerator". Depending on its `behavior`, each entry creates an
/// object of `kind`, merges into an existing object or replaces it.
void addGenerated(DeploymentInput& input, const SourceDocument& kustomization, const std::string& folder,
    std::string_view generator, std::string_view kind, std::vector<Manifest>& objects)
{
    const bool isHashSuffixDisabled =
        isTrue(memberAt(kustomization.root.get(), "generatorOptions.disableNameSuffixHash"));
    for (const auto& entry : itemsOf(memberOf(kustomization.root.get(), generator))) {
        Manifest generated;
        generated.kind = kind;
        generated.name = generated.originalName = memberText(&entry, "name");
        generated.nameSpace = memberText(&entry, "namespace");
        generated.root = {kustomization.root, &entry};
        generated.location = locationOf(entry, kustomization.location.file);
        generated.hasNameSuffixHash =
            !isHashSuffixDisabled && !isTrue(memberAt(&entry, "options.disableNameSuffixHash"));
        addGeneratorData(input, kustomization, entry, folder, generated.files);
        const std::string behavior = memberText(&entry, "behavior");
        const auto existing = std::ranges::find_if(objects, [&](const Manifest& other) {
            return other.kind == kind && (other.originalName == generated.name || other.name == generated.name);
        });
        if (existing == objects.end() || behavior.empty() || behavior == "create") {
            objects.push_back(std::move(generated));
            continue;
        }
        if (behavior == "merge")
            generated.files.merge(filesOf(*existing));
        existing->files = std::move(generated.files);
        existing->document = nullptr;
    }
}

} // namespace

void runGenerators(DeploymentInput& input, const SourceDocument& kustomization, const std::string& folder,
    std::vector<Manifest>& objects)
{
    addGenerated(input, kustomization, folder, "configMapGenerator", "ConfigMap", objects);
    addGenerated(input, kustomization, folder, "secretGenerator", "Secret", objects);
}

Manifest makeChartManifest(
    DeploymentInput& input, const SourceDocument& kustomization, const yaml::Node& entry, const std::string& folder)
{
    Manifest out;
    out.kind = kustomizeChartKind;
    out.name = out.originalName = memberText(&entry, "name");
    out.nameSpace = memberText(&entry, "namespace");
    out.root = {kustomization.root, &entry};
    out.document = &kustomization;
    out.location = locationOf(entry, kustomization.location.file);
    int count = 0;
    const auto add = [&](const std::string& path) {
        if (!path.empty())
            out.files[std::to_string(1000 + count++)] = loadGeneratorFile(input, folder, path);
    };
    add(memberText(&entry, "valuesFile"));
    for (const auto& item : itemsOf(memberOf(&entry, "additionalValuesFiles")))
        add(item.scalar);
    return out;
}

} // namespace halab::deploy::kubernetes
