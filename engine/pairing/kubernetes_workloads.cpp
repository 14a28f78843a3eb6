// Adds a second pod to a Deployment or a StatefulSet.

#include "base/edit/yaml_nodes.h"
#include "base/ranges.h"
#include "deploy/paths.h"
#include "deploy/sources/kubernetes/cluster.h"
#include "pairing/kubernetes_objects.h"

#include <algorithm>

namespace halab::pairing {

namespace {

using deploy::kubernetes::Manifest;
using yaml::ensureMember, yaml::memberAt, yaml::memberText;

class WorkloadPairing {
public:
    WorkloadPairing(PairDraft& draft, PairMember first, YamlPlace place, yaml::Node container)
        : m_draft(draft)
        , m_first(std::move(first))
        , m_place(std::move(place))
        , m_container(std::move(container))
        , m_files(draft.input())
    {
        for (auto& cluster : deploy::kubernetes::readClusters(m_files))
            if (cluster.site == m_first->site)
                m_cluster = std::move(cluster);
    }

    Status run()
    {
        const Manifest* rendered = m_cluster.find(m_kind, m_nameSpace, m_name);
        if (rendered == nullptr || m_labels.members.empty())
            return refuseToChange(m_place.file);
        const std::string data = findDataVolume();
        for (const yaml::Node& other : yaml::itemsOf(memberAt(&m_spec, "template.spec.containers")))
            for (const yaml::Node& mount : yaml::itemsOf(other.find("volumeMounts"))) // it may upload the samples
                if (memberText(&mount, "name") == data &&
                    memberText(&other, "name") != memberText(&m_container, "name"))
                    return refuseToCopy(m_name, "container " + memberText(&other, "name"));
        const auto isShared = [&](const yaml::Node& volume) {
            return volume.find("persistentVolumeClaim") != nullptr ||
                (memberText(&volume, "name") == data && volume.find("emptyDir") == nullptr);
        };
        if (m_kind == "StatefulSet" && !memberText(&m_spec, "serviceName").empty() &&
            std::ranges::none_of(yaml::itemsOf(memberAt(&m_spec, "template.spec.volumes")), isShared))
            return scaleStatefulSet();
        if (yaml::canonicalYaml(m_draft.read(m_place / "spec" / "template" / "spec"), {"containers", "volumes"}) !=
            yaml::canonicalYaml(*memberAt(rendered->root.get(), "spec.template.spec"), {"containers", "volumes"}))
            return refuseToCopy(m_name, "kustomization"); // its patches would miss the copy
        return copyWorkload(data);
    }

private:
    /// Returns the name of the volume that holds the server's data, or an empty string.
    std::string findDataVolume() const
    {
        std::map<std::string, std::string> byPath{{"", ""}};
        for (const yaml::Node& mount : yaml::itemsOf(m_container.find("volumeMounts")))
            if (const auto path = deploy::normalizePath(memberText(&mount, "mountPath"));
                (m_first->storage.path + "/").starts_with(path + "/"))
                byPath[path] = memberText(&mount, "name");
        return byPath.rbegin()->second;
    }

    bool hasService(const std::string& name) const { return m_cluster.find("Service", m_nameSpace, name) != nullptr; }

    void addHeadlessService(const std::string& name, const yaml::Node& labels)
    {
        appendObject(m_draft, m_place, "apiVersion: v1\nkind: Service", name,
            "clusterIP: None\npublishNotReadyAddresses: true\nselector:\n" +
                yaml::indentedText(yaml::formatYaml(labels), 2) +
                "ports:\n  - name: web\n    port: " + std::to_string(lint::webPortOf(*m_first.server)) + "\n",
            I18n::tr("The servers find each other by this name."));
    }

    Status scaleStatefulSet()
    {
        const yaml::Node selector = m_draft.read(m_place / "spec" / "selector");
        HALAB_TRY(m_draft.set(m_place / "spec" / "replicas", "2", describeSibling()));
        if (mayChangePod(m_first))
            HALAB_TRY(addAntiAffinity(m_draft, m_first, m_place / "spec" / "template" / "spec", selector));
        if (const std::string service = memberText(&m_spec, "serviceName"); !hasService(service))
            addHeadlessService(service, m_labels);
        addBudget(m_draft, m_first, m_place, selector);
        return {};
    }

    /// Gives the copy its own claim or folder in place of `volume`.
    Status separateVolume(yaml::Node& volume, const std::string& suffix)
    {
        if (volume.find("hostPath") != nullptr ||
            volume.find("nfs") != nullptr) // somebody must create and own the folder
            return refuseToCopy(m_name, volume.find("nfs") != nullptr ? "nfs" : "hostPath");
        if (volume.find("emptyDir") != nullptr)
            return {};
        std::string& name = ensureMember(ensureMember(volume, "persistentVolumeClaim"), "claimName").scalar;
        const Manifest* claim = m_cluster.find("PersistentVolumeClaim", m_nameSpace, name);
        if (claim == nullptr || memberAt(claim->root.get(), "spec") == nullptr)
            return refuseToCopy(m_name, "volume " + memberText(&volume, "name"));
        yaml::Node spec = *claim->root->find("spec");
        yaml::takeMember(spec, "volumeName");
        name += suffix;
        if (std::ranges::count(m_cluster.objects, "PersistentVolume", &Manifest::kind) > 0)
            m_draft.warn(I18n::tr("You create your volumes by hand. The claim %1 needs one, too."), {name});
        appendObject(m_draft, m_place, "apiVersion: v1\nkind: PersistentVolumeClaim", name, yaml::formatYaml(spec),
            describeSibling());
        return {};
    }

    /// The copy gets other labels, so that the Services of the first server, and their clients, stay with that one.
    Status copyWorkload(const std::string& dataVolume)
    {
        for (const Manifest& object : m_cluster.objects)
            if (object.kind == "NetworkPolicy" && deploy::kubernetes::mayBeSameNamespace(object.nameSpace, m_nameSpace))
                return refuseToCopy(m_name, "NetworkPolicy " + object.name);
        const std::string name = nameSibling(m_name, [&](const std::string& other) {
            return hasService(other) || m_cluster.find(m_kind, m_nameSpace, other) != nullptr;
        });
        const std::string suffix = name.substr(name.rfind('-'));
        yaml::Node spec = m_spec, labels = m_labels;
        yaml::Node& pod = ensureMember(spec, "template");
        std::string both = "matchExpressions:\n";
        for (auto& [key, value] : labels.members) {
            both += "- {key: '" + key.scalar + "', operator: In, values: ['" + value.scalar + "', '" + value.scalar +
                suffix + "']}\n";
            value.scalar += suffix;
            ensureMember(ensureMember(ensureMember(pod, "metadata"), "labels"), key.scalar) = value;
        }
        if (memberAt(&pod, "spec.volumes") != nullptr)
            for (yaml::Node& volume : ensureMember(ensureMember(pod, "spec"), "volumes").items) {
                if (memberText(&volume, "name") == dataVolume)
                    HALAB_TRY(separateVolume(volume, suffix));
                else if (volume.find("persistentVolumeClaim") != nullptr)
                    return refuseToCopy(m_name, "volume " + memberText(&volume, "name"));
            }
        ensureMember(ensureMember(spec, "selector"), "matchLabels") = labels;
        if (spec.find("serviceName") != nullptr)
            ensureMember(spec, "serviceName").scalar = name;
        const YamlPlace copy = appendObject(
            m_draft, m_place, "apiVersion: apps/v1\nkind: " + m_kind, name, yaml::formatYaml(spec), describeSibling());
        HALAB_TRY(addAntiAffinity(
            m_draft, m_first, copy / "spec" / "template" / "spec", m_draft.read(m_place / "spec" / "selector")));
        addHeadlessService(name, labels);
        if (const std::string own = m_name + "-1"; !hasService(own))
            addHeadlessService(own, m_labels);
        addBudget(m_draft, m_first, m_place, yaml::parseResolvedYaml(both));
        return {};
    }

    PairDraft& m_draft;
    PairMember m_first;
    YamlPlace m_place;
    yaml::Node m_container, m_spec = m_draft.read(m_place / "spec");
    yaml::Node m_labels = m_draft.read(m_place / "spec" / "selector" / "matchLabels");
    std::string m_kind = m_draft.read(m_place / "kind").scalar;
    std::string m_name = m_draft.read(m_place / "metadata" / "name").scalar;
    std::string m_nameSpace = m_draft.read(m_place / "metadata" / "namespace").scalar;
    deploy::DeploymentInput m_files; ///< Owns the documents of `m_cluster`.
    deploy::kubernetes::ManifestCluster m_cluster;
};

} // namespace

Status addWorkloadSibling(PairDraft& draft, const PairMember& first)
{
    const auto object = findObjectOf(draft, first), container = findContainerOf(draft, first);
    HALAB_TRY(container);
    return WorkloadPairing(draft, first, *object, draft.read(*container)).run();
}

} // namespace halab::pairing
