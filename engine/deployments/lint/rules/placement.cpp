// Lint rules for single points of failure: lone servers, shared machines, nodes and zones, and disruption budgets.

#include "base/ascii.h"
#include "base/i18n.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <map>

namespace halab::lint {

namespace {

std::map<std::string, std::vector<const deploy::DeployedServer*>> serversBySite(
    const DeploymentView& view, deploy::ServerKind kind)
{
    std::map<std::string, std::vector<const deploy::DeployedServer*>> out;
    for (const deploy::DeployedServer* server : view.deployment().serversOfKind(kind))
        out[server->site].push_back(server);
    return out;
}

/// A function that returns a server's machine or zone. It returns an empty string if the placement lint rule does not
/// apply to the server.
using FailureDomainGetter = std::string (*)(const deploy::DeployedServer& server);

std::string machineOfServer(const deploy::DeployedServer& server)
{
    if (server.placement.source == deploy::ServerPlacement::Source::Design)
        return server.placement.machine;
    return isContainer(server) ? server.machine : std::string();
}

std::string zoneOfServer(const deploy::DeployedServer& server)
{
    return server.placement.isZoneAssumed ? "" : server.placement.zone;
}

bool shareFailureDomain(const std::vector<const deploy::DeployedServer*>& servers, FailureDomainGetter domainOf)
{
    const std::string domain = domainOf(*servers.front());
    return !domain.empty() && servers.size() > 1 &&
        std::ranges::all_of(servers, [&](const deploy::DeployedServer* server) { return domainOf(*server) == domain; });
}

/// Servers that share one machine or zone.
struct ColocatedServers {
    /// The server at which the finding is reported.
    const deploy::DeployedServer* first = nullptr;
    /// One phrase per server kind, such as "both Alertmanagers".
    std::vector<std::string> descriptions = {};
};

/// Finds each machine or zone that hosts all Prometheus servers or all Alertmanagers of a site, such as a Compose
/// project. At least two servers are required. `domainOf` returns a server's machine or zone, which becomes the key in
/// the result. Servers are skipped if `narrowerDomainOf` is also the same for all of them, because another lint rule
/// reports that case.
std::map<std::string, ColocatedServers> findColocatedServers(
    const DeploymentView& view, FailureDomainGetter domainOf, FailureDomainGetter narrowerDomainOf = nullptr)
{
    std::map<std::string, ColocatedServers> out;
    for (const deploy::ServerKind kind : {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager})
        for (const auto& [site, servers] : serversBySite(view, kind))
            if (shareFailureDomain(servers, domainOf) &&
                (narrowerDomainOf == nullptr || !shareFailureDomain(servers, narrowerDomainOf)))
                out.try_emplace(domainOf(*servers.front()), ColocatedServers{.first = servers.front()})
                    .first->second.descriptions.push_back(
                        formatText(servers.size() == 2 ? I18n::tr("both %1") : I18n::tr("all %1"),
                            {kindName(kind, servers.size())}));
    return out;
}

void reportColocated(RuleReporter& report, const std::string& messageTemplate, const std::string& domain,
    const ColocatedServers& colocated)
{
    std::string text = formatText(messageTemplate, {joinWithAnd(colocated.descriptions), domain});
    // capitalize last, because a translation may start with any word
    text.front() = upperAscii(text.substr(0, 1)).front();
    report.add(colocated.first->location, text);
}

void checkOneMachine(const DeploymentView& view, RuleReporter& report)
{
    for (const auto& [machine, colocated] : findColocatedServers(view, machineOfServer))
        reportColocated(report,
            colocated.first->placement.source == deploy::ServerPlacement::Source::Design
                ? I18n::tr("%1 run on the machine “%2”. If it fails, you lose all of them at once.")
                : I18n::tr("%1 run on this machine. If it fails, you lose all of them at once."),
            machine, colocated);
}

void checkOneZone(const DeploymentView& view, RuleReporter& report)
{
    for (const auto& [zone, colocated] : findColocatedServers(view, zoneOfServer, machineOfServer))
        reportColocated(
            report, I18n::tr("%1 run in the zone “%2”. If it fails, you lose all of them at once."), zone, colocated);
}

using AntiAffinity = deploy::WorkloadResource::AntiAffinity;

/// Returns the distinct Kubernetes resources of the group's pods. Returns an empty list if a server is not a pod.
std::vector<const deploy::WorkloadResource*> kubernetesResourcesOf(
    const DeploymentView& view, const ReplicaGroup& group)
{
    std::vector<const deploy::WorkloadResource*> out;
    for (const deploy::DeployedServer* server : group.servers) {
        const deploy::WorkloadResource* resource = view.resourceOf(*server);
        if (resource == nullptr || !resource->isKubernetes)
            return {};
        if (!std::ranges::contains(out, resource))
            out.push_back(resource);
    }
    return out;
}

void checkSameNode(const DeploymentView& view, RuleReporter& report)
{
    for (const ReplicaGroup& group : view.groups()) {
        if (group.servers.size() < 2 || !group.isSizeKnown)
            continue;
        for (const deploy::WorkloadResource* resource : kubernetesResourcesOf(view, group)) {
            if (resource->antiAffinity != AntiAffinity::No && resource->antiAffinity != AntiAffinity::Preferred)
                continue;
            const std::string pods =
                formatText(group.servers.size() == 2 ? I18n::tr("The two %1 pods") : I18n::tr("The %1 pods"),
                    {kindName(group.kind, 1)});
            const bool isPreferred = resource->antiAffinity == AntiAffinity::Preferred;
            report
                .add(group.servers, resource->location,
                    formatText(isPreferred
                            ? I18n::tr(
                                  "%1 may run on the same node, because separate nodes are preferred but not required.")
                            : I18n::tr("%1 may run on the same node and fail together."),
                        {pods}))
                .severity = isPreferred ? Severity::Hint : Severity::Warning;
            break;
        }
    }
}

/// Returns true if the server may have a replica outside these files. For an Alertmanager, the sign is a peer other
/// than itself. For a Prometheus, it is a replica label, or an external label with a variable or unknown value.
bool mayHaveReplicaElsewhere(const DeploymentView& view, const deploy::DeployedServer& server)
{
    for (const deploy::SourceValue* peer : server.flagsNamed("cluster.peer")) {
        const ResolvedAddress reach = view.resolveAddress(server, *peer, deploy::ServerKind::Alertmanager);
        if (!reach.isKnown || !reach.includes(server) || reach.servers.size() > 1)
            return true;
    }
    if (!server.prometheus)
        return false;
    return std::ranges::any_of(server.prometheus->externalLabels, [](const auto& label) {
        return label.first.contains("replica") || !label.second.known || !variablesIn(label.second.value).empty();
    });
}

/// Returns true if a pod gossips with an Alertmanager that the files do not define. Ignores the pod's own name, which
/// may be unresolvable too.
bool hasPeerOutsideFiles(const DeploymentView& view, const deploy::DeployedServer& server)
{
    return !isGossipOff(server) &&
        std::ranges::any_of(server.flagsNamed("cluster.peer"), [&](const deploy::SourceValue* peer) {
            return !view.resolveAddress(server, *peer, deploy::ServerKind::Alertmanager).isKnown &&
                !peer->value.starts_with(server.name + ".");
        });
}

/// Returns true if `server` is a Prometheus whose replicas may have gone unrecognized. This is the case if its
/// configuration is unknown and the deployment has other Prometheus servers. When each machine has its own files,
/// replicas can be matched only by their configuration.
bool mayBeOneOfSeveral(const DeploymentView& view, const deploy::DeployedServer& server)
{
    return server.kind == deploy::ServerKind::Prometheus && !server.prometheus &&
        view.deployment().serversOfKind(server.kind).size() > 1;
}

void checkSingleReplica(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::ServerKind kind : {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager})
        for (const auto& [site, servers] : serversBySite(view, kind)) {
            const deploy::DeployedServer& server = *servers.front();
            const deploy::WorkloadResource* resource = view.resourceOf(server);
            const bool isCounted = resource == nullptr || resource->replicas == 1;
            const bool mayHaveOthers = resource != nullptr && resource->isKubernetes
                ? hasPeerOutsideFiles(view, server)
                : mayHaveReplicaElsewhere(view, server) || mayBeOneOfSeveral(view, server);
            if (servers.size() != 1 || !isCounted || mayHaveOthers || view.groupOf(server).servers.size() > 1)
                continue;
            report.add({&server}, server.location,
                kind == deploy::ServerKind::Prometheus
                    ? I18n::tr("There is only one Prometheus. When it is down, nothing is scraped and no alert fires.")
                    : I18n::tr("There is only one Alertmanager. When it is down, nobody is notified."));
        }
    for (const deploy::DeployedServer& server : view.deployment().servers)
        if (server.shard == "0" && isUnreplicatedShard(view.deployment(), server))
            report.add({&server}, server.location,
                I18n::tr("Each shard has only one Prometheus. When it is down, its targets are not scraped."));
}

std::vector<const deploy::DeployedServer*> podsOf(const DeploymentView& view, const deploy::WorkloadResource& resource)
{
    auto out = view.deployment().serversOfKind(resource.kind);
    std::erase_if(out, [&](const deploy::DeployedServer* server) { return view.resourceOf(*server) != &resource; });
    return out;
}

void checkDrainedTogether(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::WorkloadResource& resource : view.deployment().resources)
        if (resource.isKubernetes && resource.kind != deploy::ServerKind::Other && resource.replicas.value_or(1) > 1 &&
            resource.mayBeDrainedTogether == deploy::Tristate::Yes)
            report.add(podsOf(view, resource), resource.location,
                formatText(
                    I18n::tr("Draining nodes may stop all %1 pods at the same time."), {kindName(resource.kind, 1)}));
}

void checkBudgetBlocksDrains(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::WorkloadResource& resource : view.deployment().resources)
        if (resource.blockingBudget)
            report.add(*resource.blockingBudget,
                formatText(
                    I18n::tr("No %1 pod can be evicted, even if all are ready. A drain of their nodes never ends."),
                    {kindName(resource.kind, 1)}));
}

void checkBudgetRejected(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::WorkloadResource& resource : view.deployment().resources)
        if (resource.rejectedBudget)
            report.add(resource.rejectedBudget->location,
                formatText(
                    I18n::tr("Kubernetes refuses this PodDisruptionBudget (%1)."), {resource.rejectedBudget->value}));
}

void checkPodUnschedulable(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::WorkloadResource& resource : view.deployment().resources)
        if (resource.pendingPods > 0)
            report.add(resource.location,
                formatText(I18n::tr("The placement rules leave no node for %1 of the %2 pods."),
                    {std::to_string(resource.pendingPods), kindName(resource.kind, 1)}));
}

void checkQueriesAlternate(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::ServiceFrontend& frontend : view.deployment().frontends) {
        const auto count = std::ranges::count_if(frontend.servers, [&](const std::string& name) {
            const deploy::DeployedServer* server = view.deployment().server(name);
            return server != nullptr && server->kind == deploy::ServerKind::Prometheus;
        });
        if (count > 1 && frontend.routing == deploy::ServiceFrontend::Routing::LoadBalanced &&
            frontend.hasSessionAffinity == deploy::Tristate::No)
            report
                .add(frontend.location,
                    I18n::tr("Each refresh may query a different Prometheus, so graphs change slightly."))
                .servers = frontend.servers;
    }
}

} // namespace

const LintRule replicasOnOneMachine{
    .id = "one-machine",
    .severity = Severity::Hint,
    .description = "All Prometheus servers or all Alertmanagers run on one Docker host, or on one machine of a lab.",
    .consequence = "They survive a crash of one process, but not a failure of the machine.",
    .fix = I18n::trNoop("Run one of each on two machines. `halab export` can write this setup for compose and Debian."),
    .evidence = "https://promlabs.com/blog/2023/08/31/high-availability-for-prometheus-and-alertmanager-an-overview",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Placement)}),
    .check = checkOneMachine,
    .isAboutPlacement = true,
};

const LintRule replicasInOneZone{
    .id = "one-zone",
    .severity = Severity::Hint,
    .description = "All Prometheus servers or all Alertmanagers are placed in one zone.",
    .consequence = "They survive the failure of a machine, but not that of the zone's power or network.",
    .fix = I18n::trNoop("Run at least one of each in another zone."),
    .evidence = "https://kubernetes.io/docs/setup/best-practices/multiple-zones/",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Placement)}),
    .check = checkOneZone,
    .isAboutPlacement = true,
};

constexpr const char* antiAffinityText =
    I18n::trNoop("In affinity.podAntiAffinity of the %1 pods, use requiredDuringSchedulingIgnoredDuringExecution with "
                 "topologyKey: kubernetes.io/hostname.");
constexpr auto replicasOnSameNodeAdvice = std::to_array<SyntaxAdvice>({
    {deploy::ServerSyntax::Operator, antiAffinityText},
    {deploy::ServerSyntax::Workload, antiAffinityText},
});

const LintRule replicasOnSameNode{
    .id = "same-node",
    .severity = Severity::Warning,
    .description =
        "Redundant pods may run on the same node. Neither podAntiAffinity nor topologySpreadConstraints keep them "
        "apart. If separate nodes are preferred but not required, this is a hint.",
    .consequence = "The scheduler may put both pods on one node. This often happens after a node was drained.",
    .fix =
        I18n::trNoop("Require separate nodes: in podAntiAffinity, use requiredDuringSchedulingIgnoredDuringExecution "
                     "with topologyKey: kubernetes.io/hostname. In the chart, set podAntiAffinity: hard."),
    .evidence = "PO#1930 https://github.com/prometheus-operator/kube-prometheus/issues/316 "
                "https://github.com/openshift/cluster-monitoring-operator/pull/1489",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Placement)}),
    .check = checkSameNode,
    .isAboutPlacement = true,
    .chartAdvice = {.stackPrometheus = "prometheusSpec: {podAntiAffinity: hard}",
        .stackAlertmanager = "alertmanagerSpec: {podAntiAffinity: hard}",
        .prometheus = "podAntiAffinity: hard",
        .alertmanager = "podAntiAffinity: hard"},
    .syntaxAdvice = replicasOnSameNodeAdvice,
};

constexpr auto singleReplicaAdvice = std::to_array<SyntaxAdvice>({
    {deploy::ServerSyntax::Operator, I18n::trNoop("In the spec of the %1 resource, set replicas: 2.")},
    {deploy::ServerSyntax::Workload, I18n::trNoop("Run %1 as a StatefulSet with replicas: 2."),
        deploy::ServerKind::Prometheus},
    {deploy::ServerSyntax::Workload,
        I18n::trNoop("Run %1 as a StatefulSet with replicas: 2. Name each pod in --cluster.peer, and below alerting in "
                     "prometheus.yml.")},
});

const LintRule singleReplica{
    .id = "single",
    .severity = Severity::Warning,
    .description =
        "There is only one Prometheus or only one Alertmanager. This is the default in kube-prometheus-stack.",
    .consequence = "Every restart interrupts alerting.",
    .fix = I18n::trNoop("Run two Prometheus servers, and two or three Alertmanagers."),
    .evidence =
        "HC#1452 "
        "https://github.com/prometheus-community/helm-charts/blob/main/charts/kube-prometheus-stack/values.yaml",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Replicas)}),
    .check = checkSingleReplica,
    .chartAdvice = {.stackPrometheus = "prometheusSpec: {replicas: 2}",
        .stackAlertmanager = "alertmanagerSpec: {replicas: 2}",
        .prometheus = "replicaCount: 2, statefulSet: {enabled: true}",
        .alertmanager = "replicaCount: 2"},
    .syntaxAdvice = singleReplicaAdvice,
};

constexpr const char* budgetText = I18n::trNoop("Add a PodDisruptionBudget with maxUnavailable: 1 for the %1 pods.");
constexpr auto drainedTogetherAdvice = std::to_array<SyntaxAdvice>({
    {deploy::ServerSyntax::Operator, budgetText},
    {deploy::ServerSyntax::Workload, budgetText},
});

const LintRule drainedTogether{
    .id = "drained-together",
    .severity = Severity::Warning,
    .description = "No PodDisruptionBudget protects the pods, or the existing one allows all of them to be evicted.",
    .consequence = "When the nodes are upgraded one after the other, all pods may be evicted at once.",
    .fix = I18n::trNoop(
        "Add a PodDisruptionBudget with maxUnavailable: 1. In the chart, only set podDisruptionBudget.enabled: true."),
    .evidence =
        "https://github.com/openshift/cluster-monitoring-operator/pull/1489 "
        "https://github.com/prometheus-community/helm-charts/blob/main/charts/kube-prometheus-stack/values.yaml",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Placement)}),
    .check = checkDrainedTogether,
    .chartAdvice = {.stackPrometheus = "podDisruptionBudget: {enabled: true}",
        .stackAlertmanager = "podDisruptionBudget: {enabled: true}",
        .prometheus = "podDisruptionBudget: {enabled: true, maxUnavailable: 1}",
        .alertmanager = "podDisruptionBudget: {maxUnavailable: 1}"},
    .syntaxAdvice = drainedTogetherAdvice,
};

const LintRule budgetBlocksDrains{
    .id = "budget-blocks-drains",
    .severity = Severity::Warning,
    .description =
        "A PodDisruptionBudget needs all pods, or has neither minAvailable nor maxUnavailable. Or several budgets "
        "select the same pods.",
    .consequence = "Kubernetes refuses every eviction. An upgrade of the nodes hangs until somebody deletes the pods.",
    .fix = I18n::trNoop("Use exactly one budget for these pods, and let it allow one of them to be unavailable."),
    .evidence = "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Placement)}),
    .check = checkBudgetBlocksDrains,
};

const LintRule disruptionBudgetRejected{
    .id = "budget-refused",
    .severity = Severity::Error,
    .description =
        "A PodDisruptionBudget is invalid. For example, kube-prometheus-stack adds its default minAvailable to "
        "your maxUnavailable.",
    .consequence = "The installation fails, or the pods have no budget.",
    .fix = I18n::trNoop("Set either minAvailable or maxUnavailable, as a number or a percentage. In the chart, remove "
                        "the default with minAvailable: null."),
    .evidence = "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Placement)}),
    .check = checkBudgetRejected,
};

const LintRule podUnschedulable{
    .id = "pod-unschedulable",
    .severity = Severity::Error,
    .description = "The pods must run on different nodes or in different zones, but are limited to too few of them.",
    .consequence = "Some pods never start, so there are fewer replicas than you asked for.",
    .fix = I18n::trNoop("Allow a node or zone for each pod in nodeSelector or nodeAffinity."),
    .evidence = "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Placement)}),
    .check = checkPodUnschedulable,
};

const LintRule queriesAlternateBetweenReplicas{
    .id = "queries-take-turns",
    .severity = Severity::Hint,
    .description =
        "A Service or a proxy distributes queries over several Prometheus servers. The same client can reach a "
        "different server each time.",
    .consequence =
        "The servers scrape at different moments, so a dashboard looks slightly different after every refresh.",
    .fix =
        I18n::trNoop("Set sessionAffinity: ClientIP, send all queries to one preferred server, or use Thanos Query."),
    .evidence = "HC#517 PO#2203 PO#2271",
    .requirements = RuleRequirements({needs::prometheus(deploy::ServerAspect::Network)}),
    .check = checkQueriesAlternate,
    .chartAdvice = {.stackPrometheus = "service: {sessionAffinity: ClientIP}",
        .prometheus = "service: {sessionAffinity: ClientIP}"},
};

} // namespace halab::lint
