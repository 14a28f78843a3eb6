#include "deploy/sources/kubernetes/generator.h"

#include "deploy/paths.h"
#include "deploy/sources/variables.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

Document fileFor(Reading& reading, const std::string& folder, const std::string& name)
{
    const std::string path = pathFrom(folder, name);
    reading.used.insert(path);
    return documentOf(reading, path);
}

/// Adds the `files`, `envs` and `literals` of a generator entry to `out`.
void addFiles(Reading& reading, const Document& outer, const yaml::Node& entry, const std::string& folder,
    std::map<std::string, Document>& out)
{
    for (const auto& item : itemsOf(memberOf(&entry, "files"))) {
        const auto equals = item.scalar.find('=');
        const std::string path = equals == std::string::npos ? item.scalar : item.scalar.substr(equals + 1);
        const std::string key(equals == std::string::npos ? fileNameOf(path) : item.scalar.substr(0, equals));
        out[key] = fileFor(reading, folder, path);
    }
    for (const auto& item : itemsOf(memberOf(&entry, "envs"))) {
        const Document file = fileFor(reading, folder, item.scalar);
        for (const auto& [name, value] : readEnvironmentFile(file.text, file.place.file, {}, &reading.deployment.gaps))
            out[name] = {.text = value.value, .place = value.place, .root = nullptr, .known = value.known};
    }
    for (const auto& item : itemsOf(memberOf(&entry, "literals"))) {
        const auto equals = item.scalar.find('=');
        if (equals == std::string::npos)
            continue;
        yaml::Node value = item;
        value.scalar = item.scalar.substr(equals + 1);
        out[item.scalar.substr(0, equals)] = embeddedDocument(outer, value);
    }
}

/// Runs the entries under the key `generator`, which create, merge into or replace objects of `kind`.
void addGenerated(Reading& reading, const Document& outer, const std::string& folder, std::string_view generator,
    std::string_view kind, std::vector<Manifest>& objects)
{
    const bool keepsAllNames = isTrue(memberAt(outer.root.get(), "generatorOptions.disableNameSuffixHash"));
    for (const auto& entry : itemsOf(memberOf(outer.root.get(), generator))) {
        Manifest one;
        one.kind = kind;
        one.name = one.writtenName = memberText(&entry, "name");
        one.nameSpace = memberText(&entry, "namespace");
        one.root = {outer.root, &entry};
        one.place = placeOf(entry, outer.place.file);
        one.changesItsName = !keepsAllNames && !isTrue(memberAt(&entry, "options.disableNameSuffixHash"));
        addFiles(reading, outer, entry, folder, one.files);
        const std::string behavior = memberText(&entry, "behavior");
        const auto old = std::ranges::find_if(objects, [&](const Manifest& other) {
            return other.kind == kind && (other.writtenName == one.name || other.name == one.name);
        });
        if (old == objects.end() || behavior.empty() || behavior == "create") {
            objects.push_back(std::move(one));
            continue;
        }
        if (behavior == "merge")
            one.files.merge(filesOf(*old));
        old->files = std::move(one.files);
        old->document = nullptr;
    }
}

} // namespace

void generate(
    Reading& reading, const Document& kustomization, const std::string& folder, std::vector<Manifest>& objects)
{
    addGenerated(reading, kustomization, folder, "configMapGenerator", "ConfigMap", objects);
    addGenerated(reading, kustomization, folder, "secretGenerator", "Secret", objects);
}

Manifest chartOf(Reading& reading, const Document& kustomization, const yaml::Node& entry, const std::string& folder)
{
    Manifest out;
    out.kind = chartKind;
    out.name = out.writtenName = memberText(&entry, "name");
    out.nameSpace = memberText(&entry, "namespace");
    out.root = {kustomization.root, &entry};
    out.document = &kustomization;
    out.place = placeOf(entry, kustomization.place.file);
    int count = 0;
    const auto add = [&](const std::string& path) {
        if (!path.empty())
            out.files[std::to_string(1000 + count++)] = fileFor(reading, folder, path);
    };
    add(memberText(&entry, "valuesFile"));
    for (const auto& item : itemsOf(memberOf(&entry, "additionalValuesFiles")))
        add(item.scalar);
    return out;
}

} // namespace halab::deploy::kubernetes
