// Describes how changed manifests and Helm values reach the cluster, and how the pods come to read them.

#include "base/ascii.h"
#include "base/text.h"
#include "base/yaml_writer.h"
#include "deploy/sources/commands.h"
#include "deploy/sources/kubernetes/appliers.h"
#include "deploy/sources/kubernetes/generator.h"
#include "pairing/kubernetes/kubernetes_steps.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>

namespace halab::pairing {

namespace {

using deploy::kubernetes::Manifest;
using PodUpdate = KubernetesWorkload::Update;

/// The Kubernetes objects of one reading of the files.
class ManifestIndex {
public:
    explicit ManifestIndex(deploy::DeploymentInput input)
        : m_input(std::move(input))
        , m_clusters(deploy::kubernetes::readClusters(m_input))
    {
    }

    const std::vector<deploy::kubernetes::ManifestCluster>& clusters() const { return m_clusters; }

    const std::vector<Manifest>& objectsOf(const std::string& site) const
    {
        static const std::vector<Manifest> none;
        const auto cluster = std::ranges::find(m_clusters, site, &deploy::kubernetes::ManifestCluster::site);
        return cluster == m_clusters.end() ? none : cluster->objects;
    }

private:
    deploy::DeploymentInput m_input; ///< Owns the documents of `m_clusters`.
    std::vector<deploy::kubernetes::ManifestCluster> m_clusters;
};

auto identityOf(const Manifest& object) { return std::tuple(object.kind, object.nameSpace, object.name); }

bool isKustomizationFile(const std::string& path)
{
    return fileNameOf(path).starts_with("kustomization.") || fileNameOf(path) == "Kustomization";
}

/// Returns true if the patch changes a file that the server reads, and that no chart or operator reloads.
bool hasChangedFiles(const PairDraft& draft, const PairMember& member, bool isMountedAlone)
{
    if (member.isNew || isManaged(member))
        return false;
    return std::ranges::any_of(member->files, [&](const deploy::ServerFile& file) {
        const deploy::ServerFile* old = originalServerOf(draft, member).file(file.path);
        return file.isMountedAlone == isMountedAlone && (old == nullptr || old->document.text != file.document.text);
    });
}

/// Returns true if the server gets its changes only when somebody deletes its pod.
bool needsDeletion(const PairDraft& draft, const PairMember& member)
{
    if (isPodChanged(draft, member))
        return workloadOf(draft, member).update == PodUpdate::WaitsForDelete;
    return hasChangedFiles(draft, member, true) || (hasChangedFiles(draft, member, false) && !acceptsSignal(member));
}

class KubernetesRollout {
public:
    explicit KubernetesRollout(const PairDraft& draft, const edit::FileTexts& changed = {})
        : m_draft(draft)
        , m_manifests(draft.input())
        , m_applied(deploy::kubernetes::findAppliedPaths(draft.input()))
        , m_controller(deploy::kubernetes::findGitOpsController(m_manifests.clusters()))
    {
        for (const auto& [file, text] : changed)
            m_files.push_back(file);
        if (const auto* script = findScriptFor(entryFile()); script != nullptr && !isManaged(draft.members().front()))
            m_controller.reset(); // the controller manages other programs
    }

    bool isGitOps() const { return m_controller.has_value(); }

    action::RunKubectl makeKubectl(const std::string& nameSpace, action::Words arguments) const
    {
        const auto* script = findScriptFor(entryFile());
        if (nameSpace.empty() && (m_controller || script != nullptr))
            return {m_controller ? m_controller->targetNamespace : script->nameSpace, std::move(arguments)};
        return {nameSpace, std::move(arguments)};
    }

    action::RunKubectl makeExec(const PairMember& member) const
    {
        const KubernetesWorkload& workload = workloadOf(m_draft, member);
        const std::string target =
            workload.kind == "Deployment" ? "deployment/" + workload.name : "pod/" + member->baseName();
        return makeKubectl(workload.nameSpace, {"exec", target, "-c", workload.container, "--"});
    }

    std::vector<RolloutStep> makeApplySteps(bool isUndo) const
    {
        if (m_controller)
            return {{.text = formatText(
                         I18n::tr("Commit and push, and wait until %1 has applied the files."), {m_controller->name}),
                .actions = {action::CommitFiles{m_files,
                    isUndo ? "Remove the second monitoring servers" : "Run the monitoring servers as a pair"}}}};
        RolloutStep apply{.text = I18n::tr("Apply the files as you always do, for example:")};
        if (isKustomizationFile(entryFile())) {
            for (const auto& [folder, hasCharts] : listKustomizations())
                addApplyAction(
                    apply, folder, {.kustomization = folder.empty() ? "." : folder, .rendersCharts = hasCharts});
            return {apply};
        }
        action::Words manifests;
        action::Words values;
        for (const std::string& file : m_files) {
            if (deploy::kubernetes::looksLikeManifest(m_draft.text(file)))
                manifests.push_back(file);
            else if (deploy::mayHoldYaml(m_draft.input(), file) && std::ranges::any_of(m_draft.members(), isManaged))
                values.push_back(file);
        }
        if (!manifests.empty())
            addApplyAction(apply, manifests.front(), {.files = manifests});
        if (!values.empty() && !isUndo)
            apply.actions.emplace_back(action::UpgradeRelease{values});
        std::vector<RolloutStep> out;
        if (!apply.actions.empty())
            out.push_back(apply);
        if (!values.empty() && isUndo)
            out.push_back({.text = I18n::tr("Run helm upgrade with all your values files. Leave out --reuse-values, "
                                            "which would keep the second servers.")});
        return out;
    }

    /// Adds the steps after which each existing server has read its files.
    void addReloadSteps(std::vector<RolloutStep>& steps) const
    {
        RolloutStep reload{
            .text = I18n::tr("When all pods have been ready for two minutes, let them read their new files.")};
        for (const PairMember& member : m_draft.members()) {
            if (needsDeletion(m_draft, member)) {
                steps.push_back({.text = formatText(I18n::tr("When all pods are ready, replace %1, which still has "
                                                             "its old settings."),
                                     {member->baseName()}),
                    .actions = {makeDeletion(member, "pod")}});
            } else if (!isPodChanged(m_draft, member) && hasChangedFiles(m_draft, member, false)) {
                action::RunKubectl exec = makeExec(member);
                exec.arguments.insert(exec.arguments.end(), {"kill", "-HUP", "1"});
                reload.actions.emplace_back(std::move(exec));
            }
        }
        if (!reload.actions.empty())
            steps.push_back(reload);
    }

    /// Adds a step for each Deployment whose old strategy would make its new pod wait for ever.
    void addUnblockingSteps(std::vector<RolloutStep>& steps) const
    {
        for (const PairMember& member : m_draft.members())
            if (const KubernetesWorkload& old = originalWorkloadOf(m_draft, member); isPodChanged(m_draft, member) &&
                old.update == PodUpdate::StartsNewPodFirst && (old.holdsVolumeAlone || old.hasHostPorts))
                steps.push_back(
                    {.text = formatText(I18n::tr("Stop the old pod of %1, for which the new one waits."), {old.name}),
                        .actions = {makeDeletion(member, "replicaset")}});
    }

    /// Returns the objects that only the pair has.
    std::vector<Manifest> listAddedObjects() const
    {
        const ManifestIndex before(m_draft.original());
        std::set<std::string> sites;
        for (const PairMember& member : m_draft.members())
            sites.insert(member->site);
        std::vector<Manifest> out;
        for (const std::string& site : sites) {
            std::set<decltype(identityOf(Manifest()))> kept;
            for (const Manifest& object : before.objectsOf(site))
                kept.insert(identityOf(object));
            for (const Manifest& object : m_manifests.objectsOf(site))
                if (!kept.contains(identityOf(object)) && std::ranges::contains(m_files, object.location.file))
                    out.push_back(object);
        }
        return out;
    }

private:
    const std::string& entryFile() const
    {
        return deploy::entryFileOf(m_draft.input(), *m_draft.members().front().server);
    }

    const deploy::kubernetes::AppliedPath* findScriptFor(const std::string& file) const
    {
        const auto found = std::ranges::find_if(m_applied, [&](const auto& path) { return path.covers(file); });
        return found == m_applied.end() ? nullptr : &*found;
    }

    /// Returns the folder of each kustomization that deploys a server of the pair, and whether its cluster has charts.
    std::map<std::string, bool> listKustomizations() const
    {
        std::map<std::string, bool> out{{folderOf(entryFile()), false}};
        for (const deploy::kubernetes::ManifestCluster& cluster : m_manifests.clusters()) {
            const auto isInCluster = [&](const PairMember& member) {
                return deploy::entryFileOf(m_draft.input(), *member.server) == cluster.file;
            };
            if (!isKustomizationFile(cluster.file) || std::ranges::none_of(m_draft.members(), isInCluster))
                continue;
            const bool hasCharts =
                std::ranges::contains(cluster.objects, deploy::kubernetes::kustomizeChartKind, &Manifest::kind);
            out[folderOf(cluster.file)] = hasCharts;
            for (const std::string& file : cluster.joinedFiles)
                out[folderOf(file)] = hasCharts;
        }
        return out;
    }

    /// Uses the namespace with which a script applies `path`, because the files may have none.
    void addApplyAction(RolloutStep& step, const std::string& path, action::ApplyManifests apply) const
    {
        if (const auto* script = findScriptFor(path))
            apply.nameSpace = script->nameSpace;
        step.actions.emplace_back(std::move(apply));
    }

    /// Deletes the pod or the ReplicaSets of `member`. Its controller makes them again from the current template.
    action::RunKubectl makeDeletion(const PairMember& member, const std::string& kind) const
    {
        const KubernetesWorkload& workload = workloadOf(m_draft, member);
        if (workload.kind != "Deployment")
            return makeKubectl(workload.nameSpace, {"delete", "pod/" + member->baseName()});
        const std::string selector =
            joined(yaml::stringMapOf(yaml::memberAt(workload.spec.get(), "template.metadata.labels")), ",",
                [](const auto& label) { return label.first + "=" + label.second; });
        return makeKubectl(workload.nameSpace, {"delete", kind, "--selector=" + selector});
    }

    const PairDraft& m_draft;
    ManifestIndex m_manifests;
    std::vector<deploy::kubernetes::AppliedPath> m_applied;
    std::optional<deploy::kubernetes::GitOpsController> m_controller;
    action::Words m_files;
};

/// Fails if another plain manifest defines the workload of `member`, and is more likely or as likely to be in use. The
/// reader takes the two files for two deployments.
Status checkOtherDeployments(const PairDraft& draft, const ManifestIndex& manifests, const PairMember& member)
{
    const std::string& file = member->location.file;
    const auto applied = deploy::kubernetes::findAppliedPaths(draft.input());
    const auto isApplied = [&](const std::string& name) {
        return std::ranges::any_of(applied, [&](const auto& path) { return path.covers(name); });
    };
    if (!draft.input().options.deploymentName.empty() || isApplied(file) ||
        deploy::entryFileOf(draft.input(), *member.server) != file)
        return {};
    const KubernetesWorkload& own = workloadOf(draft, member);
    for (const deploy::kubernetes::ManifestCluster& cluster : manifests.clusters())
        for (const Manifest& object : cluster.objects)
            if (const std::string& other = object.location.file; cluster.file.empty() && other != file &&
                identityOf(object) == std::tuple(own.kind, own.nameSpace, own.name) &&
                (isApplied(other) || folderOf(other) == folderOf(file)))
                return refuseAt(originalServerOf(draft, member).location,
                    I18n::tr("%1 defines the %2 %3 too, and no script applies this file. Choose the one in use with "
                             "--deployment."),
                    {other, own.kind, own.name});
    return {};
}

/// Fails if a script makes an object that a server reads from a manifest, because only one of the two is in use.
Status checkScriptMadeObjects(const PairDraft& draft, const std::vector<Manifest>& objects)
{
    const auto isRead = [&](const Manifest& object) {
        return std::ranges::any_of(draft.members(), [&](const PairMember& member) {
            return std::ranges::contains(member->files, object.location.file,
                [](const deploy::ServerFile& file) { return file.document.location.file; });
        });
    };
    for (const auto& command : deploy::findScriptCommands(draft.input(), "kubectl")) {
        const auto has = [&](std::string_view word) {
            return std::ranges::contains(command.words, word, &deploy::SourceValue::value);
        };
        for (const Manifest& object : objects)
            if (has("create") && has(object.name) && isRead(object) &&
                (object.kind == "ConfigMap" ? has("configmap") || has("cm") : object.kind == "Secret" && has("secret")))
                return refuseInput(command.words.front().location,
                    I18n::tr(
                        "This command makes the %1 %2, and %3 defines it too. Remove the one that you do not use."),
                    {object.kind, object.name, object.location.file});
    }
    return {};
}

void warnOfLostData(PairDraft& draft)
{
    for (const PairMember& member : draft.members())
        if (isPodReplaced(draft, member) && losesDataInRestart(member))
            draft.warn(member->kind == ServerKind::Prometheus
                    ? I18n::tr("Prometheus gets a new pod and has no volume, so it loses its samples.")
                    : I18n::tr("Alertmanager gets a new pod and has no volume, so it loses its silences."));
}

} // namespace

bool isPodReplaced(const PairDraft& draft, const PairMember& member)
{
    return isPodChanged(draft, member) || needsDeletion(draft, member);
}

Status checkSingleDefinitions(const PairDraft& draft)
{
    const ManifestIndex manifests(draft.input());
    for (const PairMember& member : draft.members())
        HALAB_TRY(checkOtherDeployments(draft, manifests, member));
    const auto isChanged = [&](const Manifest& object) {
        const auto old = draft.original().files.find(object.location.file);
        return old != draft.original().files.end() && old->second != draft.text(object.location.file);
    };
    std::map<decltype(identityOf(Manifest())), const Manifest*> seen;
    const auto& objects = manifests.objectsOf(draft.members().front()->site);
    HALAB_TRY(checkScriptMadeObjects(draft, objects));
    for (const Manifest& object : objects) {
        if (isChanged(object) && yaml::memberText(object.root.get(), "immutable") == "true")
            return refuseInput({.file = object.location.file},
                I18n::tr("The %1 %2 is immutable, so Kubernetes would refuse a change. Remove that key first."),
                {object.kind, object.name});
        const Manifest& other = *seen.try_emplace(identityOf(object), &object).first->second;
        if (other.location.file != object.location.file && (isChanged(object) || isChanged(other)) &&
            object.kind != "Namespace" && yaml::canonicalYaml(*object.root) != yaml::canonicalYaml(*other.root))
            return refuseAt({.file = other.location.file, .line = isChanged(other) ? 0 : other.location.line},
                I18n::tr("%1 defines the %2 %3 too, and no script shows which of the two is in use. Move the "
                         "other one out of this folder."),
                {object.location.file, object.kind, object.name});
    }
    return {};
}

action::Words enterPod(const PairDraft& draft, const PairMember& member)
{
    const action::RunKubectl exec = KubernetesRollout(draft).makeExec(member);
    action::Words out{"kubectl"};
    if (!exec.nameSpace.empty())
        out.insert(out.end(), {"-n", exec.nameSpace});
    out.append_range(exec.arguments);
    return out;
}

action::RunKubectl makeKubectlAction(const PairDraft& draft, const PairMember& member, action::Words arguments)
{
    return {KubernetesRollout(draft).makeExec(member).nameSpace, std::move(arguments)};
}

std::vector<RolloutStep> describeKubernetesRollout(PairDraft& draft)
{
    warnOfLostData(draft);
    const KubernetesRollout rollout(draft, draft.result().files);
    auto out = rollout.makeApplySteps(false);
    rollout.addReloadSteps(out);
    return out;
}

std::vector<RolloutStep> describeKubernetesUndo(PairDraft& draft)
{
    warnOfLostData(draft);
    const KubernetesRollout rollout(draft, draft.result().files);
    auto out = rollout.makeApplySteps(true);
    RolloutStep removal{.text = I18n::tr("Delete what the pair had added. A remaining budget would block each drain.")};
    std::map<std::string, action::Words> byNamespace;
    for (const Manifest& object : rollout.listAddedObjects()) {
        if (object.kind != "PersistentVolumeClaim")
            byNamespace[object.nameSpace].push_back(lowerAscii(object.kind) + "/" + object.name);
        else if (rollout.isGitOps())
            draft.warn(I18n::tr("If your controller prunes, it deletes the claim %1 with its data."), {object.name});
    }
    for (auto& [nameSpace, words] : byNamespace) {
        words.insert(words.begin(), {"delete", "--ignore-not-found"});
        removal.actions.emplace_back(rollout.makeKubectl(nameSpace, words));
    }
    rollout.addUnblockingSteps(out);
    rollout.addReloadSteps(out); // before the removal, which the rules of the pair would report as an outage
    if (!removal.actions.empty())
        out.push_back(removal);
    for (const PairMember& member : draft.members()) {
        const yaml::Node* spec = workloadOf(draft, member).spec.get();
        if (!member.isNew || member->storage.outlivesServer != deploy::Tristate::Yes)
            continue;
        if (yaml::memberText(yaml::memberOf(spec, "persistentVolumeClaimRetentionPolicy"), "whenScaled") == "Delete")
            draft.warn(I18n::tr("Your retention policy deletes the claim of %1 with its data."), {member->baseName()});
        else
            draft.note(I18n::tr("These commands keep the claims of the second servers, with their data."));
    }
    return out;
}

} // namespace halab::pairing
