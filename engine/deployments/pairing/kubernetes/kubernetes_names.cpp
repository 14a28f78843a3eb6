// Gives each pod a DNS name of its own, and the Alertmanagers' cluster a label.

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "kubernetes/pod.h"
#include "lint/network/pod_names.h"
#include "pairing/kubernetes/kubernetes_steps.h"
#include "pairing/steps.h"

#include <algorithm>

namespace halab::pairing {

namespace {

using ServiceRouting = deploy::ServiceFrontend::Routing;

/// Returns true if a kustomization applies the files. An overlay may then put them into any namespace.
bool isKustomized(const PairDraft& draft, const PairMember& member)
{
    return deploy::entryFileOf(draft.input(), *member.server) != member->location.file;
}

/// Returns true if `service` is headless, and names `member` also while its peers look for it at their start.
bool namesPod(const deploy::ServiceFrontend& service, const PairMember& member)
{
    return service.routing == ServiceRouting::AddressPerServer &&
        std::ranges::contains(service.servers, member->name) &&
        (member->kind == ServerKind::Prometheus || service.publishesNotReadyAddresses == deploy::Tristate::Yes);
}

std::vector<std::string> listPodHostNames(const PairDraft& draft, const PairMember& member)
{
    const deploy::Deployment& deployment = draft.input().deployment;
    const std::uint16_t port = lint::webPortOf(*member.server);
    const bool staysSingle = draft.members(member->kind).size() == 1 && member->kind == ServerKind::Prometheus;
    std::vector<std::string> out;
    for (const deploy::ServiceFrontend& service : deployment.frontends) {
        if (service.site != member->site || service.isProxy || service.servers != std::vector{member->name})
            continue;
        if (namesPod(service, member))
            return service.names;
        if (staysSingle && service.ports.contains(port) && service.ports.at(port) == port)
            out = service.names;
    }
    const deploy::ServiceFrontend* governing = lint::findGoverningService(deployment, *member.server);
    if (governing != nullptr && (namesPod(*governing, member) || isManaged(member))) {
        out = member->names;
        std::erase(out, "localhost");
    }
    return out;
}

Status checkClusterDns(const PairDraft& draft, const PairMember& member)
{
    const yaml::Node* pod = workloadOf(draft, member).pod.get();
    const std::string policy = yaml::memberText(pod, "dnsPolicy");
    const bool usesNodeDns = policy == "Default" ||
        (yaml::memberText(pod, "hostNetwork") == "true" && (policy.empty() || policy == "ClusterFirst"));
    if (!usesNodeDns)
        return {};
    return refuseAt(originalServerOf(draft, member).location,
        I18n::tr("%1 uses the DNS of its node, so it cannot find the other pods. Set dnsPolicy: "
                 "ClusterFirstWithHostNet first."),
        {workloadOf(draft, member).name});
}

Status addServiceFor(PairDraft& draft, const PairMember& member)
{
    const auto object = findObjectOf(draft, member);
    HALAB_TRY(object);
    const auto isTaken = [&](const std::string& name) { return hasService(draft, member, name); };
    const bool isStatefulSet = workloadOf(draft, member).kind == "StatefulSet";
    std::string name = draft.read(*object / "metadata" / "name").scalar;
    std::string selector = yaml::formatYaml(draft.read(*object / "spec" / "selector" / "matchLabels"));
    const std::string governing = draft.read(*object / "spec" / "serviceName").scalar;
    // If the files lack the Service by which the pods get their alerts, the cluster may have it with a cluster IP.
    const bool areServicesKnown = std::ranges::any_of(draft.original().deployment.frontends, [&](const auto& service) {
        return service.areServersKnown && std::ranges::contains(service.servers, draft.first(member->kind)->name);
    });
    if (!governing.empty() && areServicesKnown &&
        lint::findGoverningService(draft.input().deployment, *member.server) == nullptr &&
        draft.read(*object / "spec" / "selector" / "matchLabels").kind == yaml::Node::Kind::Map) {
        name = governing;
    } else if (isStatefulSet) {
        name += member->baseName().substr(member->baseName().rfind('-'));
        selector = std::string(k8s::podNameLabel) + ": " + yaml::quoteScalar(member->baseName()) + "\n";
    } else if (!member.isNew) {
        name += "-1";
    }
    if (isTaken(name))
        name = nameSibling(name + "-pod", isTaken);
    appendObject(draft, *object, "apiVersion: v1\nkind: Service", name,
        "clusterIP: None\npublishNotReadyAddresses: true\nselector:\n" + yaml::indentedText(selector, 2) +
            "ports:\n  - name: web\n    port: " + std::to_string(lint::webPortOf(*member.server)) + "\n",
        I18n::tr("The servers find each other by this name."));
    return {};
}

/// Returns true if the server's release is known to have --cluster.label, or is pulled anew as the latest one.
bool acceptsClusterLabel(const PairDraft& draft, const PairMember& member)
{
    if (member->version)
        return member->version >= deploy::Version{.minor = 26};
    const auto container = findContainerOf(draft, member);
    const std::string policy = container ? draft.read(*container / "imagePullPolicy").scalar : "Never";
    const std::string_view image = fileNameOf(member->image);
    return (image == "alertmanager" || image == "alertmanager:latest") && (policy.empty() || policy == "Always");
}

} // namespace

std::string findPodHostName(const PairDraft& draft, const PairMember& member)
{
    const auto names = listPodHostNames(draft, member);
    const bool isShort =
        isKustomized(draft, member) && std::ranges::all_of(draft.members(), [&](const PairMember& other) {
            return workloadOf(draft, other).nameSpace == workloadOf(draft, member).nameSpace;
        });
    const auto qualified = std::ranges::find_if(names, [](const std::string& name) { return name.ends_with(".svc"); });
    if (qualified != names.end() && !isShort)
        return *qualified;
    return names.empty() ? std::string() : names.front();
}

Status addPodServices(PairDraft& draft)
{
    for (std::size_t i = 0; i < draft.members().size(); ++i) {
        const PairMember member = draft.members()[i];
        if (isManaged(member))
            continue;
        HALAB_TRY(checkClusterDns(draft, member));
        const bool hasNamelessPods = workloadOf(draft, member).kind == "Deployment" &&
            listWorkloadMembers(draft, member->kind).size() < draft.members(member->kind).size();
        if (hasNamelessPods || !findPodHostName(draft, member).empty())
            continue;
        HALAB_TRY(addServiceFor(draft, member));
        draft.reread();
    }
    return {};
}

Status labelGossipCluster(PairPlatform& platform)
{
    PairDraft& draft = platform.draft();
    const auto members = draft.members(ServerKind::Alertmanager);
    const auto getsFirstPeer = [&](const PairMember& member) {
        return member->flag("cluster.peer") != nullptr &&
            originalServerOf(draft, member).flag("cluster.peer") == nullptr;
    };
    const bool isNewCluster = members.back().isNew || std::ranges::all_of(members, getsFirstPeer);
    if (!isNewCluster || isManaged(members.back())) // a label would split a cluster that is running
        return {};
    const std::string reason = I18n::tr("Another Alertmanager may get the address of a lost pod, and must not join.");
    const KubernetesWorkload& workload = workloadOf(draft, members.front());
    const bool needsLabel =
        members.front()->flag("cluster.label") == nullptr && acceptsClusterLabel(draft, members.front());
    const bool usesVariable = needsLabel && isKustomized(draft, members.front()) && !workload.nameSpace.empty();
    const std::string nameSpace = usesVariable ? "$(PAIR_NAMESPACE)" : workload.nameSpace;
    std::vector<FlagChange> changes;
    if (needsLabel)
        changes.push_back({"cluster.label", workload.name + (nameSpace.empty() ? "" : "." + nameSpace)});
    if (members.front()->flag("cluster.reconnect-timeout") == nullptr)
        changes.push_back({"cluster.reconnect-timeout", "5m"});
    for (const PairMember& member : listWorkloadMembers(draft, ServerKind::Alertmanager)) {
        HALAB_TRY(changeFlags(platform, member, changes, reason));
        const auto container = findContainerOf(draft, member);
        HALAB_TRY(container);
        if (usesVariable)
            HALAB_TRY(draft.append(*container / "env",
                "- name: PAIR_NAMESPACE\n  valueFrom: {fieldRef: {fieldPath: metadata.namespace}}\n", reason));
    }
    draft.reread();
    return {};
}

} // namespace halab::pairing
