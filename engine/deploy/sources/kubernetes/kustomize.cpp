// Emulates `kubectl kustomize`, as far as it matters for high availability.

#include "base/regex.h"
#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/kubernetes/cluster.h"
#include "deploy/sources/kubernetes/generator.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/programs.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

constexpr int depthMax = 16;
// These limits stop exponential growth: a kustomization that includes another twice doubles everything below it.
constexpr std::size_t objectsMax = 100'000;
constexpr int partsMax = 10'000;

/// Applies `edit` to a copy of the manifest's YAML tree, because other kustomizations share the original.
template <class Change> void change(Manifest& manifest, const Change& make)
{
    auto copy = std::make_shared<yaml::Node>(*manifest.root);
    make(*copy);
    manifest.root = std::move(copy);
}

bool isRemote(std::string_view path)
{
    return path.find("://") != std::string_view::npos || path.starts_with("github.com/") || path.starts_with("git@") ||
        path.find("?ref=") != std::string_view::npos;
}

/// Returns the aspect that becomes uncertain if a change to `manifest` cannot be applied, or std::nullopt if the object
/// is irrelevant.
std::optional<Aspect> aspectOf(const Manifest& one)
{
    const std::string& kind = one.kind;
    if (kind == "Service" || kind == "NetworkPolicy")
        return speaksOfServers(one.name) ? std::optional(Aspect::Network) : std::nullopt;
    if (kind == "PrometheusRule")
        return Aspect::Rules;
    if (kind == "AlertmanagerConfig" || ((kind == "ConfigMap" || kind == "Secret") && speaksOfServers(one.name)))
        return Aspect::Configuration;
    const auto* containers = memberAt(one.root.get(), "spec.template.spec.containers");
    const bool isOurs = speaksOfServers(kind) || (kind == "HelmRelease" && speaksOfServers(one.name)) ||
        std::ranges::any_of(itemsOf(containers),
            [](const auto& container) { return kindOf(memberText(&container, "image"), {}) != Kind::Other; });
    return isOurs ? std::optional(Aspect::All) : std::nullopt;
}

/// Builds one cluster for each top-level kustomization in the input.
class Builder {
public:
    Builder(Reading& reading, std::set<std::string>& taken)
        : m_reading(reading)
        , m_taken(taken)
    {
        for (const auto& [name, text] : reading.files) {
            const auto last = fileNameOf(name);
            if (last == "kustomization.yaml" || last == "kustomization.yml" || last == "Kustomization")
                m_files[folderOf(name)] = name;
        }
        for (const auto& [folder, name] : m_files) {
            taken.insert(name);
            const auto& documents = documentsOf(reading, name);
            const auto* root = documents.empty() ? nullptr : documents.front().root.get();
            for (const auto key : {"resources", "bases", "components"})
                for (const auto& item : itemsOf(memberOf(root, key)))
                    if (const auto path = pathFrom(folder, item.scalar); path != folder)
                        m_parts.insert(path);
        }
    }

    std::vector<Cluster> build()
    {
        std::vector<Cluster> out;
        for (const auto& [folder, name] : m_files) {
            if (m_parts.contains(folder))
                continue;
            Cluster cluster;
            cluster.site = "kubernetes:" + folder;
            cluster.file = name;
            apply(folder, cluster, 0);
            out.push_back(std::move(cluster));
        }
        return out;
    }

private:
    /// Adds the resources of the kustomization in `folder` to `cluster`, then applies its patches and transformations.
    void apply(const std::string& folder, Cluster& cluster, int depth)
    {
        const auto file = m_files.find(folder);
        const auto* documents = file == m_files.end() ? nullptr : &documentsOf(m_reading, file->second);
        if (documents == nullptr || documents->empty() || !documents->front().root) {
            cluster.leaveOut(documents == nullptr ? Gap::Why::Unknown : Gap::Why::Unreadable, {.file = folder},
                Words::tr("The kustomization of this folder was not read."), Aspect::All);
            return;
        }
        if (depth > depthMax || ++m_applied > partsMax || cluster.objects.size() > objectsMax) {
            if (std::ranges::find(cluster.gaps, Gap::Why::CutOff, &Gap::why) == cluster.gaps.end())
                cluster.leaveOut(Gap::Why::CutOff, {.file = file->second},
                    filled(
                        Words::tr(
                            "This kustomization was not applied. HA Lab applies %1 of them, %2 deep, to %3 objects."),
                        {std::to_string(partsMax), std::to_string(depthMax), std::to_string(objectsMax)}),
                    Aspect::All);
            return;
        }
        const Document& document = documents->front();
        const yaml::Node& root = *document.root;
        for (const auto key : {"resources", "bases"})
            for (const auto& item : itemsOf(memberOf(&root, key)))
                addResource(folder, textOf(&item, file->second), cluster, depth);
        for (const auto& item : itemsOf(memberOf(&root, "components")))
            apply(pathFrom(folder, item.scalar), cluster, depth + 1);
        generate(m_reading, document, folder, cluster.objects);
        for (const auto& chart : itemsOf(memberOf(&root, "helmCharts")))
            cluster.objects.push_back(chartOf(m_reading, document, chart, folder));
        patchAll(folder, document, cluster);
        transform(root, cluster);
        notePassedOver(document, cluster);
    }

    /// Records gaps for the kustomize features that HA Lab does not support.
    static void notePassedOver(const Document& document, Cluster& cluster)
    {
        for (const std::string key : {"replacements", "vars", "transformers", "generators"})
            for (const auto& item : itemsOf(memberOf(document.root.get(), key))) {
                const Place place = placeOf(item, document.place.file);
                const std::string text =
                    filled(Words::tr("HA Lab does not apply %1. Check the output of kustomize build."), {key});
                const auto& targets = itemsOf(memberOf(&item, "targets"));
                const std::string variable = "$(" + memberText(&item, "name") + ")";
                const bool mayMatter = key != "vars" || std::ranges::any_of(cluster.objects, [&](const Manifest& one) {
                    return aspectOf(one) && settingsOf(*one.root).find(variable) != std::string::npos;
                });
                if (targets.empty())
                    cluster.leaveOut(Gap::Why::PassedOver, place, text, mayMatter ? Aspect::All : Aspect::Other);
                for (const auto& target : targets)
                    for (const Manifest& one : cluster.objects)
                        if (const auto aspect = aspectOf(one); aspect && isMeant(one, memberOf(&target, "select")))
                            cluster.leaveOut(Gap::Why::PassedOver, place, text, *aspect);
            }
    }

    void addResource(const std::string& folder, const Text& written, Cluster& cluster, int depth)
    {
        const std::string& name = written.value;
        const std::string path = pathFrom(folder, name);
        if (m_files.contains(path) && path != folder) {
            Cluster part;
            apply(path, part, depth + 1);
            cluster.isWhole = cluster.isWhole && part.isWhole;
            std::ranges::move(part.objects, std::back_inserter(cluster.objects));
            std::ranges::move(part.gaps, std::back_inserter(cluster.gaps));
            return;
        }
        m_taken.insert(path);
        if (isRemote(name) || !m_reading.files.contains(path)) {
            // Strip the query and user info, which may contain a token.
            const auto shown = name.substr(0, name.find('?')).substr(name.substr(0, name.find('?')).rfind('@') + 1);
            cluster.leaveOut(
                Gap::Why::Unknown, written.place, filled(Words::tr("%1 is not among the files."), {shown}));
            return;
        }
        for (const Document& document : documentsOf(m_reading, path)) {
            std::ranges::move(manifestsOf(document), std::back_inserter(cluster.objects));
            cluster.isWhole = cluster.isWhole && document.root;
        }
    }

    void patchAll(const std::string& folder, const Document& document, Cluster& cluster)
    {
        for (const auto key : {"patches", "patchesJson6902", "patchesStrategicMerge"}) {
            for (const auto& item : itemsOf(memberOf(document.root.get(), key))) {
                // A scalar is either a path or an inline patch.
                const bool isText = item.kind == yaml::Node::Kind::Scalar;
                const std::string path = pathFrom(folder, isText ? item.scalar : memberText(&item, "path"));
                const auto* text = isText ? &item : memberOf(&item, "patch");
                const auto* target = memberOf(&item, "target");
                if (m_reading.files.contains(path)) {
                    m_taken.insert(path);
                    m_reading.used.insert(path);
                    for (const Document& one : documentsOf(m_reading, path))
                        patch(one, target, cluster);
                } else if (text != nullptr && text->scalar.find_first_of("\n{") != std::string::npos) {
                    patch(embeddedDocument(document, *text), target, cluster);
                } else {
                    cluster.leaveOut(Gap::Why::Unknown, placeOf(item, document.place.file),
                        Words::tr("This patch is not among the files."), Aspect::All);
                }
            }
        }
    }

    static bool isMeant(const Manifest& manifest, const yaml::Node* target)
    {
        const auto fits = [&](std::string_view key, const std::string& value) {
            const std::string wanted = memberText(target, key);
            const auto pattern = Regex::compileAnchored(wanted);
            return wanted.empty() || wanted == value || (pattern && pattern->matches(value));
        };
        std::string selector = memberText(target, "labelSelector");
        while (!selector.empty()) {
            const std::string one = selector.substr(0, selector.find(','));
            selector.erase(0, one.size() + 1);
            const auto equals = one.find('=');
            const auto label = manifest.labels.find(one.substr(0, equals));
            if (label == manifest.labels.end() ||
                (equals != std::string::npos && label->second != one.substr(one.rfind('=') + 1)))
                return false;
        }
        return fits("kind", manifest.kind) && fits("group", manifest.group) &&
            (fits("name", manifest.writtenName) || fits("name", manifest.name)) &&
            fits("namespace", manifest.nameSpace);
    }

    static void patch(const Document& document, const yaml::Node* target, Cluster& cluster)
    {
        if (!document.root) {
            cluster.leaveOut(Gap::Why::Unreadable, document.place, Words::tr("This patch is not YAML."), Aspect::All);
            return;
        }
        const bool isList = document.root->kind == yaml::Node::Kind::Sequence;
        const auto own = manifestsOf(document);
        for (Manifest& one : cluster.objects) {
            const bool isNamed = !own.empty() && own.front().kind == one.kind &&
                (own.front().name == one.writtenName || own.front().name == one.name);
            if (target != nullptr ? !isMeant(one, target) : !isNamed)
                continue;
            bool isApplied = one.document != nullptr && memberOf(target, "annotationSelector") == nullptr;
            if (isApplied) {
                change(one, [&](yaml::Node& root) {
                    if (isList)
                        isApplied = applyOperations(root, *document.root);
                    else
                        mergePatch(root, *document.root);
                });
                one.labels = textsOf(memberAt(one.root.get(), "metadata.labels"));
            }
            if (const auto aspect = aspectOf(one); aspect && !isApplied)
                cluster.leaveOut(Gap::Why::PassedOver, document.place,
                    filled(Words::tr("HA Lab could not apply this patch to the %1 %2."), {one.kind, one.name}),
                    *aspect);
        }
        std::erase_if(
            cluster.objects, [&](const Manifest& one) { return memberText(one.root.get(), "$patch") == "delete"; });
    }

    /// Applies the kustomization's namespace, name prefix and suffix, labels, images and replicas.
    static void transform(const yaml::Node& root, Cluster& cluster)
    {
        const std::string nameSpace = memberText(&root, "namespace");
        const std::string prefix = memberText(&root, "namePrefix");
        const std::string suffix = memberText(&root, "nameSuffix");
        auto labels = textsOf(memberOf(&root, "commonLabels"));
        auto podLabels = labels;
        for (const auto& item : itemsOf(memberOf(&root, "labels"))) {
            const auto pairs = textsOf(memberOf(&item, "pairs"));
            labels.insert(pairs.begin(), pairs.end());
            if (isTrue(memberOf(&item, "includeSelectors")) || isTrue(memberOf(&item, "includeTemplates")))
                podLabels.insert(pairs.begin(), pairs.end());
        }
        for (Manifest& one : cluster.objects) {
            if (!nameSpace.empty())
                one.nameSpace = nameSpace;
            one.name = prefix + one.name + suffix;
            one.labels.insert(labels.begin(), labels.end());
            one.podLabels.insert(podLabels.begin(), podLabels.end());
        }
        for (const auto& item : itemsOf(memberOf(&root, "images")))
            for (Manifest& one : cluster.objects)
                setImage(one, item);
        for (const auto& item : itemsOf(memberOf(&root, "replicas")))
            for (Manifest& one : cluster.objects)
                if (one.writtenName == memberText(&item, "name") && memberAt(one.root.get(), "spec.template"))
                    change(one, [&](yaml::Node& manifest) {
                        setText(memberFor(memberFor(manifest, "spec"), "replicas"), memberText(&item, "count"));
                    });
    }

    static void setImage(Manifest& manifest, const yaml::Node& item)
    {
        const std::string name = memberText(&item, "name");
        const auto isOf = [&](std::string_view image) {
            image = image.substr(0, image.find('@'));
            const auto colon = image.rfind(':');
            const bool isTag = colon != std::string_view::npos && image.find('/', colon) == std::string_view::npos;
            return (isTag ? image.substr(0, colon) : image) == name;
        };
        const auto* spec = memberAt(manifest.root.get(), manifest.kind == "Pod" ? "spec" : "spec.template.spec");
        const auto& containers = itemsOf(memberOf(spec, "containers"));
        if (std::ranges::none_of(containers, [&](const auto& one) { return isOf(memberText(&one, "image")); }))
            return;
        const std::string newName = memberText(&item, "newName");
        const std::string tag = memberText(&item, "newTag");
        const std::string digest = memberText(&item, "digest");
        change(manifest, [&](yaml::Node& root) {
            yaml::Node& pod = manifest.kind == "Pod"
                ? memberFor(root, "spec")
                : memberFor(memberFor(memberFor(root, "spec"), "template"), "spec");
            for (yaml::Node& container : memberFor(pod, "containers").items) {
                yaml::Node& image = memberFor(container, "image");
                if (!isOf(image.scalar))
                    continue;
                std::string text = newName.empty() ? name : newName;
                if (tag.empty() && digest.empty())
                    text += image.scalar.substr(name.size());
                text += tag.empty() ? "" : ":" + tag;
                text += digest.empty() ? "" : "@" + digest;
                setText(image, text);
            }
        });
    }

    Reading& m_reading;
    std::set<std::string>& m_taken;
    std::map<std::string, std::string> m_files; ///< Path of the kustomization file, by folder.
    /// Number of kustomizations applied so far.
    int m_applied = 0;
    std::set<std::string> m_parts; ///< Folders and files that some kustomization includes.
};

} // namespace

std::vector<Cluster> kustomizedClusters(Reading& reading, std::set<std::string>& taken)
{
    return Builder(reading, taken).build();
}

} // namespace halab::deploy::kubernetes
