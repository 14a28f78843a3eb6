// Emulates `kubectl kustomize`, as far as it matters for high availability.

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "deploy/paths.h"
#include "deploy/sources/kubernetes/cluster.h"
#include "deploy/sources/kubernetes/generator.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/sources/kubernetes/selector_text.h"
#include "deploy/sources/kubernetes/sibling_clusters.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/rendering.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

constexpr int kustomizationDepthMax = 16;
// These limits stop exponential growth: a kustomization that includes another twice doubles everything below it.
constexpr std::size_t objectsMax = 100'000;
constexpr int kustomizationsMax = 10'000;

/// Applies `edit` to a copy of the manifest's YAML tree, because other kustomizations share the original.
template <class Edit> void editManifest(Manifest& manifest, const Edit& edit)
{
    auto copy = std::make_shared<yaml::Node>(*manifest.root);
    edit(*copy);
    manifest.root = std::move(copy);
}

bool isRemote(std::string_view path)
{
    return path.contains("://") || path.starts_with("github.com/") || path.starts_with("git@") ||
        path.contains("?ref=");
}

/// Returns the category of server facts that `manifest` affects, such as rules or networking. These facts become
/// uncertain if a Kustomize change to the manifest cannot be applied. Returns std::nullopt if the manifest is
/// irrelevant to the servers.
std::optional<ServerAspect> affectedAspect(const Manifest& manifest)
{
    const std::string& kind = manifest.kind;
    if (kind == "Service" || kind == "NetworkPolicy")
        return mentionsServers(manifest.name) ? std::optional(ServerAspect::Network) : std::nullopt;
    if (kind == "PrometheusRule")
        return ServerAspect::Rules;
    if (kind == "AlertmanagerConfig" || ((kind == "ConfigMap" || kind == "Secret") && mentionsServers(manifest.name)))
        return ServerAspect::Configuration;
    const auto* containers = memberAt(manifest.root.get(), "spec.template.spec.containers");
    const bool mayDefineServer = mentionsServers(kind) || (kind == "HelmRelease" && mentionsServers(manifest.name)) ||
        std::ranges::any_of(itemsOf(containers), [](const auto& container) {
            return detectServerKind(memberText(&container, "image"), {}) != ServerKind::Other;
        });
    return mayDefineServer ? std::optional(ServerAspect::All) : std::nullopt;
}

/// Builds one cluster for each top-level kustomization in the input.
class KustomizeBuilder {
public:
    KustomizeBuilder(DeploymentInput& input, std::set<std::string>& consumedFiles)
        : m_input(input)
        , m_consumedFiles(consumedFiles)
    {
        for (const auto& [name, text] : input.files) {
            const auto fileName = fileNameOf(name);
            if (fileName == "kustomization.yaml" || fileName == "kustomization.yml" || fileName == "Kustomization")
                m_kustomizationFiles[folderOf(name)] = name;
        }
        for (const auto& [folder, name] : m_kustomizationFiles) {
            consumedFiles.insert(name);
            const auto& documents = documentsOf(input, name);
            const auto* root = documents.empty() ? nullptr : documents.front().root.get();
            for (const auto key : {"resources", "bases", "components"})
                for (const auto& item : itemsOf(memberOf(root, key)))
                    if (const auto path = resolvePath(folder, item.scalar); path != folder)
                        m_includedPaths.insert(path);
        }
    }

    std::vector<ManifestCluster> build()
    {
        std::vector<ManifestCluster> out;
        for (const auto& [folder, name] : m_kustomizationFiles) {
            if (m_includedPaths.contains(folder))
                continue;
            ManifestCluster cluster;
            cluster.site = "kubernetes:" + folder;
            cluster.file = name;
            m_hasHelmCharts = false;
            apply(folder, cluster, 0);
            render(folder, cluster);
            out.push_back(std::move(cluster));
        }
        return joinSiblingClusters(std::move(out));
    }

private:
    /// Replaces the emulated `cluster` with the output of kustomize, if it may concern the servers. Skips
    /// kustomizations
    /// with `helmCharts`, because kustomize would download the charts into the user's folder. Helm renders those later.
    void render(const std::string& folder, ManifestCluster& cluster)
    {
        const auto isRelevant = [](const Manifest& manifest) { return affectedAspect(manifest).has_value(); };
        const auto mayHideServers = [](const Gap& gap) { return mentionsServers(gap.text); };
        if (m_hasHelmCharts ||
            (std::ranges::none_of(cluster.objects, isRelevant) && std::ranges::none_of(cluster.gaps, mayHideServers)))
            return;
        const auto output = renderFile(m_input, cluster.file,
            {.tool = RenderCommand::Tool::Kustomize, .arguments = {folder.starts_with('/') ? folder : "./" + folder}});
        if (output.empty())
            return;
        cluster = {.site = cluster.site, .objects = {}, .file = cluster.file};
        cluster.addObjectsOfFile(m_input, output);
    }

    /// Adds the resources of the kustomization in `folder` to `cluster`, then applies its patches and transformations.
    void apply(const std::string& folder, ManifestCluster& cluster, int depth)
    {
        const auto file = m_kustomizationFiles.find(folder);
        const auto* documents = file == m_kustomizationFiles.end() ? nullptr : &documentsOf(m_input, file->second);
        if (documents == nullptr || documents->empty() || !documents->front().root) {
            cluster.markIncomplete(documents == nullptr ? Gap::Reason::Unknown : Gap::Reason::Unreadable,
                {.file = folder}, I18n::tr("The kustomization of this folder was not read."), ServerAspect::All);
            return;
        }
        if (depth > kustomizationDepthMax || ++m_appliedCount > kustomizationsMax ||
            cluster.objects.size() > objectsMax) {
            if (!std::ranges::contains(cluster.gaps, Gap::Reason::Truncated, &Gap::reason))
                cluster.markIncomplete(Gap::Reason::Truncated, {.file = file->second},
                    formatText(
                        I18n::tr(
                            "This kustomization was not applied. HA Lab applies %1 of them, %2 deep, to %3 objects."),
                        {std::to_string(kustomizationsMax), std::to_string(kustomizationDepthMax),
                            std::to_string(objectsMax)}),
                    ServerAspect::All);
            return;
        }
        const SourceDocument& document = documents->front();
        const yaml::Node& root = *document.root;
        for (const auto key : {"resources", "bases"})
            for (const auto& item : itemsOf(memberOf(&root, key)))
                addResource(folder, scalarOf(&item, file->second), cluster, depth);
        for (const auto& item : itemsOf(memberOf(&root, "components")))
            apply(resolvePath(folder, item.scalar), cluster, depth + 1);
        runGenerators(m_input, document, folder, cluster.objects);
        for (const auto& chart : itemsOf(memberOf(&root, "helmCharts")))
            cluster.objects.push_back(makeChartManifest(m_input, document, chart, folder));
        m_hasHelmCharts = m_hasHelmCharts || memberOf(&root, "helmCharts") != nullptr;
        applyPatches(folder, document, cluster);
        transform(root, cluster);
        addUnsupportedFeatureGaps(document, cluster);
    }

    /// Records each use of an unsupported kustomize feature, such as `replacements`, as missing information about
    /// `cluster`.
    static void addUnsupportedFeatureGaps(const SourceDocument& document, ManifestCluster& cluster)
    {
        static const Regex knownKey = *Regex::compileAnchored(
            "apiVersion|kind|metadata|resources|bases|components|namespace|namePrefix|nameSuffix|commonLabels|labels|"
            "commonAnnotations|images|replicas|patches|patchesJson6902|patchesStrategicMerge|configMapGenerator|"
            "secretGenerator|generatorOptions|helmCharts|buildMetadata|sortOptions|replacements|vars|transformers|"
            "generators");
        for (const auto& member : document.root->members)
            if (!knownKey.matches(member.key.scalar))
                cluster.gaps.push_back(
                    notEmulatedGap(member.key.scalar, locationOf(member.key, document.location.file)));
        for (const std::string key : {"replacements", "vars", "transformers", "generators"})
            for (const auto& item : itemsOf(memberOf(document.root.get(), key))) {
                const SourceLocation location = locationOf(item, document.location.file);
                const std::string text = notEmulatedGap(key, location).text;
                const auto& targets = itemsOf(memberOf(&item, "targets"));
                const std::string variable = "$(" + memberText(&item, "name") + ")";
                const bool mayMatter =
                    key != "vars" || std::ranges::any_of(cluster.objects, [&](const Manifest& manifest) {
                        return affectedAspect(manifest) && canonicalYaml(*manifest.root).contains(variable);
                    });
                if (targets.empty())
                    cluster.markIncomplete(
                        Gap::Reason::Skipped, location, text, mayMatter ? ServerAspect::All : ServerAspect::Other);
                for (const auto& target : targets)
                    for (const Manifest& manifest : cluster.objects)
                        if (const auto aspect = affectedAspect(manifest);
                            aspect && matchesTarget(manifest, memberOf(&target, "select")))
                            cluster.markIncomplete(Gap::Reason::Skipped, location, text, *aspect);
            }
    }

    void addResource(const std::string& folder, const SourceValue& resource, ManifestCluster& cluster, int depth)
    {
        const std::string& name = resource.value;
        const std::string path = resolvePath(folder, name);
        if (m_kustomizationFiles.contains(path) && path != folder) {
            ManifestCluster part;
            apply(path, part, depth + 1);
            cluster.isComplete = cluster.isComplete && part.isComplete;
            std::ranges::move(part.objects, std::back_inserter(cluster.objects));
            std::ranges::move(part.gaps, std::back_inserter(cluster.gaps));
            return;
        }
        m_consumedFiles.insert(path);
        if (isRemote(name) || !m_input.files.contains(path)) {
            // Strip the query and user info, which may contain a token.
            const auto redacted = name.substr(0, name.find('?')).substr(name.substr(0, name.find('?')).rfind('@') + 1);
            cluster.markIncomplete(Gap::Reason::Unknown, resource.location,
                formatText(I18n::tr("%1 is not among the files."), {redacted}));
            cluster.gaps.back().missingInput = redacted;
            return;
        }
        cluster.addObjectsOfFile(m_input, path);
    }

    void applyPatches(const std::string& folder, const SourceDocument& document, ManifestCluster& cluster)
    {
        for (const auto key : {"patchesStrategicMerge", "patches", "patchesJson6902"}) { // the order of kustomize 5
            for (const auto& item : itemsOf(memberOf(document.root.get(), key))) {
                // A scalar is either a path or an inline patch.
                const bool isText = item.kind == yaml::Node::Kind::Scalar;
                const std::string path = resolvePath(folder, isText ? item.scalar : memberText(&item, "path"));
                const auto* text = isText ? &item : memberOf(&item, "patch");
                const auto* target = memberOf(&item, "target");
                for (const auto& member : item.members)
                    if (const std::string& name = member.key.scalar;
                        name != "path" && name != "patch" && name != "target")
                        cluster.gaps.push_back(notEmulatedGap(name, locationOf(member.key, document.location.file)));
                if (m_input.files.contains(path)) {
                    m_consumedFiles.insert(path);
                    m_input.usedFiles.insert(path);
                    for (const SourceDocument& patchDocument : documentsOf(m_input, path))
                        applyPatch(patchDocument, target, cluster);
                } else if (text != nullptr && text->scalar.find_first_of("\n{") != std::string::npos) {
                    applyPatch(embeddedDocument(document, *text), target, cluster);
                } else {
                    cluster.markIncomplete(Gap::Reason::Unknown, locationOf(item, document.location.file),
                        I18n::tr("This patch is not among the files."), ServerAspect::All);
                }
            }
        }
    }

    static bool matchesTarget(const Manifest& manifest, const yaml::Node* target)
    {
        const auto fieldMatches = [&](std::string_view key, const std::string& value) {
            const std::string expected = memberText(target, key);
            const auto pattern = Regex::compileAnchored(expected);
            return expected.empty() || expected == value || (pattern && pattern->matches(value));
        };
        if (const auto selector = parseSelectorText(memberText(target, "labelSelector"));
            selector && !selector->matches(manifest.labels))
            return false;
        const std::string apiVersion = memberText(manifest.root.get(), "apiVersion");
        if (!apiVersion.empty() && !fieldMatches("version", std::string(fileNameOf(apiVersion))))
            return false;
        return fieldMatches("kind", manifest.kind) && fieldMatches("group", manifest.group) &&
            (fieldMatches("name", manifest.originalName) || fieldMatches("name", manifest.name)) &&
            fieldMatches("namespace", manifest.nameSpace);
    }

    static void applyPatch(const SourceDocument& document, const yaml::Node* target, ManifestCluster& cluster)
    {
        if (!document.root) {
            cluster.markIncomplete(
                Gap::Reason::Unreadable, document.location, I18n::tr("This patch is not YAML."), ServerAspect::All);
            return;
        }
        const bool isList = document.root->kind == yaml::Node::Kind::Sequence;
        const auto patchManifests = manifestsOf(document);
        static const Regex directive = *Regex::compile(R"(\$(retainKeys|setElementOrder|deleteFromPrimitiveList))");
        const bool isSupported = memberOf(target, "annotationSelector") == nullptr &&
            parseSelectorText(memberText(target, "labelSelector")) && !directive.matches(document.text);
        bool hasMatch = false;
        for (Manifest& manifest : cluster.objects) {
            const bool isNamed = !patchManifests.empty() && patchManifests.front().kind == manifest.kind &&
                (patchManifests.front().name == manifest.originalName || patchManifests.front().name == manifest.name);
            if (target != nullptr ? !matchesTarget(manifest, target) : !isNamed)
                continue;
            hasMatch = true;
            bool isApplied = manifest.document != nullptr && isSupported;
            if (isApplied) {
                editManifest(manifest, [&](yaml::Node& root) {
                    if (isList)
                        isApplied = applyJsonPatch(root, *document.root);
                    else
                        mergePatch(root, *document.root);
                });
                manifest.labels = stringMapOf(memberAt(manifest.root.get(), "metadata.labels"));
            }
            if (const auto aspect = affectedAspect(manifest); aspect && !isApplied)
                cluster.markIncomplete(Gap::Reason::Skipped, document.location,
                    formatText(
                        I18n::tr("HA Lab could not apply this patch to the %1 %2."), {manifest.kind, manifest.name}),
                    *aspect);
        }
        if (!hasMatch && target == nullptr)
            cluster.markIncomplete(Gap::Reason::Skipped, document.location,
                I18n::tr(
                    "This patch matches no object that was read. kustomize refuses a patch that matches nothing."));
        std::erase_if(cluster.objects,
            [&](const Manifest& manifest) { return memberText(manifest.root.get(), "$patch") == "delete"; });
    }

    /// Applies the kustomization's namespace, name prefix and suffix, labels, images and replicas.
    static void transform(const yaml::Node& root, ManifestCluster& cluster)
    {
        const std::string nameSpace = memberText(&root, "namespace");
        const std::string prefix = memberText(&root, "namePrefix");
        const std::string suffix = memberText(&root, "nameSuffix");
        auto labels = stringMapOf(memberOf(&root, "commonLabels"));
        auto podLabels = labels;
        for (const auto& item : itemsOf(memberOf(&root, "labels"))) {
            const auto pairs = stringMapOf(memberOf(&item, "pairs"));
            labels.insert(pairs.begin(), pairs.end());
            if (isTrue(memberOf(&item, "includeSelectors")) || isTrue(memberOf(&item, "includeTemplates")))
                podLabels.insert(pairs.begin(), pairs.end());
        }
        for (Manifest& manifest : cluster.objects) {
            if (!nameSpace.empty())
                manifest.nameSpace = nameSpace;
            manifest.name = prefix + manifest.name + suffix;
            for (const auto& [name, value] : labels)
                manifest.labels[name] = value;
            for (const auto& [name, value] : podLabels)
                manifest.podLabels[name] = value;
        }
        for (const auto& item : itemsOf(memberOf(&root, "images")))
            for (Manifest& manifest : cluster.objects)
                setImage(manifest, item);
        for (const auto& item : itemsOf(memberOf(&root, "replicas")))
            for (Manifest& manifest : cluster.objects)
                if ((manifest.originalName == memberText(&item, "name") || manifest.name == memberText(&item, "name") ||
                        manifest.name == prefix + memberText(&item, "name") + suffix) &&
                    memberAt(manifest.root.get(), "spec.template"))
                    editManifest(manifest, [&](yaml::Node& manifestRoot) {
                        setScalar(
                            ensureMember(ensureMember(manifestRoot, "spec"), "replicas"), memberText(&item, "count"));
                    });
    }

    static void setImage(Manifest& manifest, const yaml::Node& item)
    {
        const std::string name = memberText(&item, "name");
        const auto matchesImage = [&](std::string_view image) {
            image = image.substr(0, image.find('@'));
            const auto colon = image.rfind(':');
            const bool isTag = colon != std::string_view::npos && image.find('/', colon) == std::string_view::npos;
            return (isTag ? image.substr(0, colon) : image) == name;
        };
        const auto* spec = memberAt(manifest.root.get(), manifest.kind == "Pod" ? "spec" : "spec.template.spec");
        const auto& containers = itemsOf(memberOf(spec, "containers"));
        if (std::ranges::none_of(
                containers, [&](const auto& container) { return matchesImage(memberText(&container, "image")); }))
            return;
        const std::string newName = memberText(&item, "newName");
        const std::string tag = memberText(&item, "newTag");
        const std::string digest = memberText(&item, "digest");
        editManifest(manifest, [&](yaml::Node& root) {
            yaml::Node& pod = manifest.kind == "Pod"
                ? ensureMember(root, "spec")
                : ensureMember(ensureMember(ensureMember(root, "spec"), "template"), "spec");
            for (yaml::Node& container : ensureMember(pod, "containers").items) {
                yaml::Node& image = ensureMember(container, "image");
                if (!matchesImage(image.scalar))
                    continue;
                std::string text = newName.empty() ? name : newName;
                if (tag.empty() && digest.empty())
                    text += image.scalar.substr(name.size());
                text += tag.empty() ? "" : ":" + tag;
                text += digest.empty() ? "" : "@" + digest;
                setScalar(image, text);
            }
        });
    }

    DeploymentInput& m_input;
    std::set<std::string>& m_consumedFiles;
    std::map<std::string, std::string> m_kustomizationFiles; ///< Path of the kustomization file, by folder.
    /// Number of kustomizations applied so far.
    int m_appliedCount = 0;
    bool m_hasHelmCharts = false; ///< True if the current top-level kustomization or one of its bases has `helmCharts`.
    std::set<std::string> m_includedPaths; ///< Folders and files that some kustomization includes.
};

} // namespace

std::vector<ManifestCluster> kustomizedClusters(DeploymentInput& input, std::set<std::string>& consumedFiles)
{
    return KustomizeBuilder(input, consumedFiles).build();
}

} // namespace halab::deploy::kubernetes
