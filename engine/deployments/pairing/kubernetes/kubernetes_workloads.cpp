// Adds a second pod to a Deployment or a StatefulSet.

#include "base/edit/yaml_nodes.h"
#include "deploy/sources/kubernetes/cluster.h"
#include "pairing/kubernetes/kubernetes_steps.h"

#include <algorithm>

namespace halab::pairing {

namespace {

using deploy::kubernetes::Manifest;
using yaml::ensureMember, yaml::memberAt, yaml::memberText;

/// Returns the volume of `workload` if its data is on a claim that all its pods would share, or else nullptr.
const yaml::Node* findSharedDataClaim(const KubernetesWorkload& workload)
{
    for (const yaml::Node& volume : yaml::itemsOf(workload.pod.get(), "volumes"))
        if (memberText(&volume, "name") == workload.dataVolume && volume.find("persistentVolumeClaim") != nullptr)
            return &volume;
    return nullptr;
}

/// Returns the pod of `workload` without the settings in which a copy differs.
std::string formatCommonPod(const KubernetesWorkload& workload)
{
    yaml::Node pod = *workload.pod;
    std::erase_if(ensureMember(pod, "volumes").items,
        [](const yaml::Node& volume) { return volume.find("persistentVolumeClaim") != nullptr; });
    return yaml::canonicalYaml(pod, {"hostname"});
}

/// Returns the labels and annotations that the copy of an object gets, as YAML. Annotations in which Kubernetes records
/// the state of the original are left out.
std::string formatMetadataOfCopy(yaml::Node metadata)
{
    static const std::vector<std::string> statePrefixes{"pv.kubernetes.io/", "volume.kubernetes.io/",
        "deployment.kubernetes.io/", "kubectl.kubernetes.io/last-applied-configuration"};
    std::erase_if(ensureMember(metadata, "annotations").members, [](const yaml::Member& annotation) {
        return std::ranges::any_of(
            statePrefixes, [&](const std::string& prefix) { return annotation.key.scalar.starts_with(prefix); });
    });
    std::erase_if(metadata.members, [](const yaml::Member& member) {
        return (member.key.scalar != "labels" && member.key.scalar != "annotations") || member.value.members.empty();
    });
    return metadata.members.empty() ? "" : yaml::formatYaml(metadata);
}

/// Writes a second workload. It gets other labels, so that the Services of the first server, and their clients, stay
/// with that one.
class WorkloadCopy {
public:
    WorkloadCopy(PairDraft& draft, const PairMember& first, YamlPlace place)
        : m_draft(draft)
        , m_first(first)
        , m_workload(workloadOf(draft, first))
        , m_place(std::move(place))
        , m_spec(draft.read(m_place / "spec"))
        , m_files(draft.input())
    {
        for (auto& cluster : deploy::kubernetes::readClusters(m_files))
            if (cluster.site == m_first->site)
                m_cluster = std::move(cluster);
    }

    Status write()
    {
        if (yaml::stringMapOf(memberAt(&m_spec, "selector.matchLabels")).empty() ||
            memberAt(&m_spec, "selector.matchExpressions") != nullptr)
            return refuseAt(originalServerOf(m_draft, m_first).location,
                I18n::tr("A copy of %1 needs other labels. HA Lab can change them only in a selector that has just "
                         "matchLabels."),
                {m_workload.name});
        for (const Manifest& object : m_cluster.objects)
            if (object.kind == "NetworkPolicy" && isInNamespace(object))
                return refuseAt(object.location,
                    I18n::tr("A copy of %1 has other labels, so this NetworkPolicy would treat it differently. Run it "
                             "as a StatefulSet with volumeClaimTemplates first."),
                    {m_workload.name});
        const std::string name =
            nameSibling(m_draft.read(m_place / "metadata" / "name").scalar, [&](const std::string& other) {
                return std::ranges::any_of(m_cluster.objects,
                    [&](const Manifest& object) { return object.originalName == other && isInNamespace(object); });
            });
        m_suffix = name.substr(name.rfind('-'));
        separateLabels();
        HALAB_TRY(separateClaim());
        if (m_spec.find("serviceName") != nullptr)
            ensureMember(m_spec, "serviceName").scalar = name;
        if (memberAt(&m_spec, "template.spec.hostname") != nullptr)
            ensureMember(templatePart("spec"), "hostname").scalar += m_suffix;
        appendObject(m_draft, m_place, "apiVersion: apps/v1\nkind: " + m_workload.kind, name, yaml::formatYaml(m_spec),
            describeSibling(), formatMetadataOfCopy(m_draft.read(m_place / "metadata")));
        return {};
    }

private:
    bool isInNamespace(const Manifest& object) const
    {
        return deploy::kubernetes::mayBeSameNamespace(object.nameSpace, m_workload.nameSpace);
    }

    yaml::Node& templatePart(std::string_view key) { return ensureMember(ensureMember(m_spec, "template"), key); }

    /// Changes the labels of the selector, and those by which a Service would select the copy too.
    void separateLabels()
    {
        yaml::Node& labels = ensureMember(templatePart("metadata"), "labels");
        const auto separate = [&](const std::string& key, const std::string& value) {
            ensureMember(labels, key) = yaml::makeStringNode(value + m_suffix);
        };
        for (auto& [key, value] : ensureMember(ensureMember(m_spec, "selector"), "matchLabels").members) {
            separate(key.scalar, value.scalar);
            value.scalar += m_suffix;
        }
        for (const Manifest& object : m_cluster.objects) {
            const auto required = yaml::stringMapOf(memberAt(object.root.get(), "spec.selector"));
            if (object.kind == "Service" && isInNamespace(object) && !required.empty() &&
                deploy::kubernetes::matchesLabels(required, yaml::stringMapOf(&labels)) == deploy::Tristate::Yes)
                separate(required.begin()->first, required.begin()->second);
        }
    }

    Status separateClaim()
    {
        if (findSharedDataClaim(m_workload) == nullptr)
            return {};
        for (yaml::Node& volume : ensureMember(templatePart("spec"), "volumes").items) {
            if (memberText(&volume, "name") != m_workload.dataVolume || volume.find("persistentVolumeClaim") == nullptr)
                continue;
            std::string& name = ensureMember(ensureMember(volume, "persistentVolumeClaim"), "claimName").scalar;
            const Manifest* claim = m_cluster.find("PersistentVolumeClaim", m_workload.nameSpace, name);
            if (claim == nullptr || memberAt(claim->root.get(), "spec") == nullptr)
                return refuseAt(originalServerOf(m_draft, m_first).location,
                    I18n::tr("The claim %1 is not among the files, so HA Lab cannot write one like it. Add its "
                             "manifest."),
                    {name});
            constexpr char classAnnotation[] = "volume.beta.kubernetes.io/storage-class"; // it overrides the spec
            if (yaml::memberOf(memberAt(claim->root.get(), "metadata.annotations"), classAnnotation) != nullptr)
                return refuseToCopy(name, classAnnotation, claim->location);
            yaml::Node spec = *claim->root->find("spec");
            for (const char* key : {"volumeName", "dataSource", "dataSourceRef"})
                yaml::takeMember(spec, key);
            name = nameSibling(name, [&](const std::string& other) {
                return m_cluster.find("PersistentVolumeClaim", m_workload.nameSpace, other) != nullptr;
            });
            appendObject(m_draft, m_place, "apiVersion: v1\nkind: PersistentVolumeClaim", name, yaml::formatYaml(spec),
                describeSibling(), formatMetadataOfCopy(*claim->root->find("metadata")));
            return {};
        }
        return refuseAt(originalServerOf(m_draft, m_first).location,
            I18n::tr(
                "A kustomization patches %1 by its name, so a copy would miss that. Move the patch into this file."),
            {m_workload.name});
    }

    PairDraft& m_draft;
    PairMember m_first;
    const KubernetesWorkload& m_workload;
    YamlPlace m_place;
    yaml::Node m_spec;
    std::string m_suffix;
    deploy::DeploymentInput m_files; ///< Owns the documents of `m_cluster`.
    deploy::kubernetes::ManifestCluster m_cluster;
};

} // namespace

Status addWorkloadSibling(PairDraft& draft, const PairMember& first)
{
    const auto object = findObjectOf(draft, first);
    HALAB_TRY(object);
    const KubernetesWorkload workload = workloadOf(draft, first);
    const ServerKind kind = first->kind;
    const SourceLocation location = originalServerOf(draft, first).location;
    const bool isScaled = workload.kind == "StatefulSet" && findSharedDataClaim(workload) == nullptr;
    HALAB_TRY(isScaled ? draft.set(*object / "spec" / "replicas", "2", describeSibling())
                       : WorkloadCopy(draft, first, *object).write());
    draft.reread();
    const auto members = draft.members(kind);
    if (members.size() != 2)
        return refuseAt(location,
            I18n::tr("A kustomization or an autoscaler sets the replicas of %1. Set the number there."),
            {workload.name});
    if (formatCommonPod(workloadOf(draft, members.back())) != formatCommonPod(workload))
        return refuseAt(location,
            I18n::tr(
                "A kustomization patches %1 by its name, so a copy would miss that. Move the patch into this file."),
            {workload.name});
    return {};
}

Status mountWorkloadSecret(
    PairDraft& draft, const std::string& name, const std::string& folder, const std::string& reason)
{
    for (const PairMember& member : listWorkloadMembers(draft, ServerKind::Alertmanager)) {
        const auto container = findContainerOf(draft, member);
        HALAB_TRY(container);
        HALAB_TRY(
            draft.append(*container / "volumeMounts", "- {name: " + name + ", mountPath: " + folder + "}\n", reason));
        HALAB_TRY(draft.append(container->parent().parent() / "volumes",
            "- {name: " + name + ", secret: {secretName: " + name + "}}\n", reason));
    }
    return {};
}

} // namespace halab::pairing
