// Lint rules for single points of failure: lone servers, shared machines, nodes and zones, and disruption budgets.

#include "base/ascii.h"
#include "base/words.h"
#include "check/families.h"
#include "check/server_facts.h"

#include <algorithm>
#include <map>
#include <set>

namespace halab::deploy::lint {

namespace placement {

std::map<std::string, std::vector<const Server*>> sitesOf(const View& view, Kind kind)
{
    std::map<std::string, std::vector<const Server*>> out;
    for (const Server* server : view.deployment().ofKind(kind))
        out[server->site].push_back(server);
    return out;
}

/// Returns the machine or zone of a server, or an empty string if the rule does not apply to it.
using Home = std::string (*)(const Server& server);

std::string machineOfServer(const Server& server)
{
    if (server.placement.by == Placement::By::Design)
        return server.placement.machine;
    return isContainer(server) ? server.machine : std::string();
}

std::string zoneOfServer(const Server& server) { return server.placement.isZoneAssumed ? "" : server.placement.zone; }

bool haveOneHome(const std::vector<const Server*>& servers, Home homeOf)
{
    const std::string home = homeOf(*servers.front());
    return !home.empty() && servers.size() > 1 &&
        std::ranges::all_of(servers, [&](const Server* one) { return homeOf(*one) == home; });
}

/// Servers that share one machine or zone.
struct Together {
    /// The server at which the finding is reported.
    const Server* first = nullptr;
    /// One phrase per server kind, such as "both Alertmanagers".
    std::vector<std::string> kinds = {};
};

/// Returns the colocated servers by machine or zone. Skips those that also share `narrowerDomainOf`, because another
/// rule reports them.
std::map<std::string, Together> togetherIn(const View& view, Home homeOf, Home closer = nullptr)
{
    std::map<std::string, Together> out;
    for (const Kind kind : {Kind::Prometheus, Kind::Alertmanager})
        for (const auto& [site, servers] : sitesOf(view, kind))
            if (haveOneHome(servers, homeOf) && (closer == nullptr || !haveOneHome(servers, closer)))
                out.try_emplace(homeOf(*servers.front()), Together{.first = servers.front()})
                    .first->second.kinds.push_back(
                        filled(servers.size() == 2 ? Words::tr("both %1") : Words::tr("all %1"),
                            {kindName(kind, servers.size())}));
    return out;
}

void tellTogether(Report& report, const std::string& sentence, const std::string& home, const Together& together)
{
    std::string text = filled(sentence, {spokenList(together.kinds), home});
    // capitalize last, because a translation may start with any word
    text.front() = upperAscii(text.substr(0, 1)).front();
    report.add(together.first->place, text);
}

void lookForOneMachine(const View& view, Report& report)
{
    for (const auto& [machine, together] : togetherIn(view, machineOfServer))
        tellTogether(report,
            together.first->placement.by == Placement::By::Design
                ? Words::tr("%1 run on the machine “%2”. If it fails, you lose all of them at once.")
                : Words::tr("%1 run on this machine. If it fails, you lose all of them at once."),
            machine, together);
}

void lookForOneZone(const View& view, Report& report)
{
    for (const auto& [zone, together] : togetherIn(view, zoneOfServer, machineOfServer))
        tellTogether(
            report, Words::tr("%1 run in the zone “%2”. If it fails, you lose all of them at once."), zone, together);
}

using Apart = Resource::Apart;

/// Returns the distinct Kubernetes resources of the group's pods. Returns an empty list if a server is not a pod.
std::vector<const Resource*> podsOf(const View& view, const Group& group)
{
    std::vector<const Resource*> out;
    for (const Server* server : group.servers) {
        const Resource* resource = view.resourceOf(*server);
        if (resource == nullptr || !resource->isKubernetes)
            return {};
        if (std::ranges::find(out, resource) == out.end())
            out.push_back(resource);
    }
    return out;
}

void lookForSameNode(const View& view, Report& report)
{
    for (const Group& group : view.groups()) {
        if (group.servers.size() < 2 || !group.isCounted)
            continue;
        for (const Resource* resource : podsOf(view, group)) {
            if (resource->areKeptApart != Apart::No && resource->areKeptApart != Apart::Preferred)
                continue;
            const std::string pods =
                filled(group.servers.size() == 2 ? Words::tr("The two %1 pods") : Words::tr("The %1 pods"),
                    {kindName(group.kind, 1)});
            const bool isPreferred = resource->areKeptApart == Apart::Preferred;
            report
                .add(resource->place,
                    filled(isPreferred
                            ? Words::tr(
                                  "%1 may run on the same node, because separate nodes are preferred but not required.")
                            : Words::tr("%1 may run on the same node and fail together."),
                        {pods}))
                .severity = isPreferred ? Severity::Hint : Severity::Warning;
            break;
        }
    }
}

/// Returns true if the server has a replica label or other peers, which suggests a replica outside these files.
bool hasOthersElsewhere(const View& view, const Server& server)
{
    for (const Text* peer : server.flagsNamed("cluster.peer")) {
        const Reach reach = view.reach(server, *peer, Kind::Alertmanager);
        if (!reach.isKnown || !reach.includes(server) || reach.servers.size() > 1)
            return true;
    }
    if (!server.prometheus)
        return false;
    return std::ranges::any_of(server.prometheus->externalLabels, [](const auto& label) {
        return label.first.find("replica") != std::string::npos || !label.second.known ||
            !variablesIn(label.second.value).empty();
    });
}

/// Returns true if a pod gossips with an Alertmanager that the files do not define. Ignores the pod's own name, which
/// may be unresolvable too.
bool hasPeerElsewhere(const View& view, const Server& server)
{
    return !isGossipOff(server) && std::ranges::any_of(server.flagsNamed("cluster.peer"), [&](const Text* peer) {
        return !view.reach(server, *peer, Kind::Alertmanager).isKnown && !peer->value.starts_with(server.name + ".");
    });
}

/// Returns true for one of several Prometheus servers if its configuration is unknown. When each machine has its own
/// files, replicas cannot be matched without it.
bool mayBeOneOfSeveral(const View& view, const Server& server)
{
    return server.kind == Kind::Prometheus && !server.prometheus && view.deployment().ofKind(server.kind).size() > 1;
}

void lookForSingles(const View& view, Report& report)
{
    for (const Kind kind : {Kind::Prometheus, Kind::Alertmanager})
        for (const auto& [site, servers] : sitesOf(view, kind)) {
            const Server& only = *servers.front();
            const Resource* resource = view.resourceOf(only);
            const bool isCounted = resource == nullptr || resource->replicas == 1;
            const bool mayHaveOthers = resource != nullptr && resource->isKubernetes
                ? hasPeerElsewhere(view, only)
                : hasOthersElsewhere(view, only) || mayBeOneOfSeveral(view, only);
            if (servers.size() != 1 || !isCounted || mayHaveOthers || view.groupOf(only).servers.size() > 1)
                continue;
            report.add(only.place,
                kind == Kind::Prometheus
                    ? Words::tr("There is only one Prometheus. When it is down, nothing is scraped and no alert fires.")
                    : Words::tr("There is only one Alertmanager. When it is down, nobody is notified."));
        }
}

void lookForDrained(const View& view, Report& report)
{
    for (const Resource& resource : view.deployment().resources)
        if (resource.isKubernetes && resource.kind != Kind::Other && resource.replicas.value_or(1) > 1 &&
            resource.mayBeDrainedTogether == Answer::Yes)
            report.add(resource.place,
                filled(
                    Words::tr("Draining nodes may stop all %1 pods at the same time."), {kindName(resource.kind, 1)}));
}

void findBlockingBudgets(const View& view, Report& report)
{
    for (const Resource& resource : view.deployment().resources)
        if (resource.blockingBudget)
            report.add(*resource.blockingBudget,
                filled(Words::tr("No %1 pod can be evicted, even if all are ready. A drain of their nodes never ends."),
                    {kindName(resource.kind, 1)}));
}

void findRefusedBudgets(const View& view, Report& report)
{
    for (const Resource& resource : view.deployment().resources)
        if (resource.refusedBudget)
            report.add(resource.refusedBudget->place,
                filled(
                    Words::tr("Kubernetes refuses this PodDisruptionBudget (%1)."), {resource.refusedBudget->value}));
}

void findPendingPods(const View& view, Report& report)
{
    for (const Resource& resource : view.deployment().resources)
        if (resource.pendingPods > 0)
            report.add(resource.place,
                filled(Words::tr("The placement rules leave no node for %1 of the %2 pods."),
                    {std::to_string(resource.pendingPods), kindName(resource.kind, 1)}));
}

void lookForTurns(const View& view, Report& report)
{
    for (const Front& front : view.deployment().fronts) {
        const auto count = std::ranges::count_if(front.servers, [&](const std::string& name) {
            const Server* server = view.deployment().server(name);
            return server != nullptr && server->kind == Kind::Prometheus;
        });
        if (count > 1 && front.leads == Front::Leads::ToAnyOne && front.keepsToOne == Answer::No)
            report.add(
                front.place, Words::tr("Each refresh may query a different Prometheus, so graphs change slightly."));
    }
}

} // namespace placement

const Rule oneMachine{
    .id = "one-machine",
    .severity = Severity::Hint,
    .found = "All Prometheus servers or all Alertmanagers run on one Docker host, or on one machine of a lab.",
    .happens = "They survive a crash of one process, but not a failure of the machine.",
    .fix =
        Words::marked("Run one of each on two machines. `halab export` can write this setup for compose and Debian."),
    .evidence = "https://promlabs.com/blog/2023/08/31/high-availability-for-prometheus-and-alertmanager-an-overview",
    .look = placement::lookForOneMachine,
};

const Rule oneZone{
    .id = "one-zone",
    .severity = Severity::Hint,
    .found = "All Prometheus servers or all Alertmanagers are placed in one zone.",
    .happens = "They survive the failure of a machine, but not that of the zone's power or network.",
    .fix = Words::marked("Run at least one of each in another zone."),
    .evidence = "https://kubernetes.io/docs/setup/best-practices/multiple-zones/",
    .look = placement::lookForOneZone,
};

const Rule sameNode{
    .id = "same-node",
    .severity = Severity::Warning,
    .found = "Redundant pods may run on the same node. Neither podAntiAffinity nor topologySpreadConstraints keep them "
             "apart. If separate nodes are preferred but not required, this is a hint.",
    .happens = "The scheduler may put both pods on one node. This often happens after a node was drained.",
    .fix =
        Words::marked("Require separate nodes: in podAntiAffinity, use requiredDuringSchedulingIgnoredDuringExecution "
                      "with topologyKey: kubernetes.io/hostname. In the chart, set podAntiAffinity: hard."),
    .evidence = "PO#1930 https://github.com/prometheus-operator/kube-prometheus/issues/316 "
                "https://github.com/openshift/cluster-monitoring-operator/pull/1489",
    .look = placement::lookForSameNode,
};

const Rule single{
    .id = "single",
    .severity = Severity::Warning,
    .found = "There is only one Prometheus or only one Alertmanager. This is the default in kube-prometheus-stack.",
    .happens = "Every restart interrupts alerting.",
    .fix = Words::marked("Run two Prometheus servers, and two or three Alertmanagers."),
    .evidence =
        "HC#1452 "
        "https://github.com/prometheus-community/helm-charts/blob/main/charts/kube-prometheus-stack/values.yaml",
    .look = placement::lookForSingles,
};

const Rule drainedTogether{
    .id = "drained-together",
    .severity = Severity::Warning,
    .found = "No PodDisruptionBudget protects the pods, or the existing one allows all of them to be evicted.",
    .happens = "When the nodes are upgraded one after the other, all pods may be evicted at once.",
    .fix = Words::marked(
        "Add a PodDisruptionBudget with maxUnavailable: 1. In the chart, only set podDisruptionBudget.enabled: true."),
    .evidence =
        "https://github.com/openshift/cluster-monitoring-operator/pull/1489 "
        "https://github.com/prometheus-community/helm-charts/blob/main/charts/kube-prometheus-stack/values.yaml",
    .look = placement::lookForDrained,
};

const Rule budgetBlocksDrains{
    .id = "budget-blocks-drains",
    .severity = Severity::Warning,
    .found = "A PodDisruptionBudget needs all pods, or has neither minAvailable nor maxUnavailable. Or several budgets "
             "select the same pods.",
    .happens = "Kubernetes refuses every eviction. An upgrade of the nodes hangs until somebody deletes the pods.",
    .fix = Words::marked("Use exactly one budget for these pods, and let it allow one of them to be unavailable."),
    .evidence = "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
    .look = placement::findBlockingBudgets,
};

const Rule budgetRefused{
    .id = "budget-refused",
    .severity = Severity::Error,
    .found = "A PodDisruptionBudget is invalid. For example, kube-prometheus-stack adds its default minAvailable to "
             "your maxUnavailable.",
    .happens = "The installation fails, or the pods have no budget.",
    .fix = Words::marked("Set either minAvailable or maxUnavailable, as a number or a percentage. In the chart, remove "
                         "the default with minAvailable: null."),
    .evidence = "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
    .look = placement::findRefusedBudgets,
};

const Rule podUnschedulable{
    .id = "pod-unschedulable",
    .severity = Severity::Error,
    .found = "The pods must run on different nodes or in different zones, but are limited to too few of them.",
    .happens = "Some pods never start, so there are fewer replicas than you asked for.",
    .fix = Words::marked("Allow a node or zone for each pod in nodeSelector or nodeAffinity."),
    .evidence = "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/",
    .look = placement::findPendingPods,
};

const Rule queriesTakeTurns{
    .id = "queries-take-turns",
    .severity = Severity::Hint,
    .found = "A Service or a proxy distributes queries over several Prometheus servers. The same client can reach a "
             "different server each time.",
    .happens = "The servers scrape at different moments, so a dashboard looks slightly different after every refresh.",
    .fix =
        Words::marked("Set sessionAffinity: ClientIP, send all queries to one preferred server, or use Thanos Query."),
    .evidence = "HC#517 PO#2203 PO#2271",
    .look = placement::lookForTurns,
};

} // namespace halab::deploy::lint
