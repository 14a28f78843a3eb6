// Lint rules for pods that cannot start, that a change does not reach, or that have no DNS name.

#include "base/i18n.h"
#include "deploy/kubernetes_workload.h"
#include "lint/network/pod_names.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>

namespace halab::lint {

namespace {

using deploy::KubernetesWorkload;

void checkClaimNeverBinds(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::WorkloadResource& resource : view.deployment().resources) {
        if (!resource.kubernetes)
            continue;
        const KubernetesWorkload& workload = *resource.kubernetes;
        if (workload.volumeSupply == KubernetesWorkload::VolumeSupply::VolumeTaken)
            report.add(workload.claimLocation,
                formatText(I18n::tr("The claim of %1 names a volume that another claim has. The pod stays Pending."),
                    {workload.podWithoutVolume}));
        else if (workload.volumeSupply == KubernetesWorkload::VolumeSupply::TooFewVolumes)
            report
                .add(workload.claimLocation,
                    formatText(I18n::tr("No PersistentVolume in these files is left for %1. Without one, the pod "
                                        "stays Pending."),
                        {workload.podWithoutVolume}))
                .severity = Severity::Warning;
    }
}

void checkUpdateWaitsForVolume(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::WorkloadResource& resource : view.deployment().resources)
        if (const auto& workload = resource.kubernetes; workload && resource.replicas == 1 &&
            workload->holdsVolumeAlone && workload->update == KubernetesWorkload::Update::StartsNewPodFirst)
            report.add(workload->updateLocation,
                formatText(I18n::tr("An update of %1 starts the new pod while the old one still holds the volume."),
                    {resource.name}));
}

void checkUpdateSkipsPods(const DeploymentView& view, RuleReporter& report)
{
    using enum KubernetesWorkload::Update;
    for (const deploy::WorkloadResource& resource : view.deployment().resources)
        if (const auto& workload = resource.kubernetes; workload && resource.replicas.value_or(1) > 1 &&
            (workload->update == WaitsForDelete || workload->update == SkipsFirstPod))
            report.add(workload->updateLocation,
                formatText(I18n::tr("A change of %1 does not replace all its running pods."), {resource.name}));
}

void checkServiceNotHeadless(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (server.resource.empty())
            continue;
        auto addresses = server.flagsNamed("cluster.peer");
        if (server.prometheus && !server.isOperatorManaged) // the operator finds the pods by their IP addresses
            for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers)
                for (const deploy::SourceValue& target : entry.targets.staticTargets)
                    addresses.push_back(&target);
        for (const deploy::SourceValue* address : addresses) {
            const std::string host = parseHostAndPort(address->value).host;
            for (const deploy::DeployedServer* pod :
                view.resolveAddress(server, *address, deploy::ServerKind::Alertmanager).servers) {
                const deploy::ServiceFrontend* service = findGoverningService(view.deployment(), *pod);
                if (service != nullptr && service->routing == deploy::ServiceFrontend::Routing::LoadBalanced &&
                    std::ranges::contains(pod->names, host))
                    report.add(service->location,
                        formatMessage(
                            I18n::tr("This Service is not headless, so %1 may not resolve."), asSubject(host)));
            }
        }
    }
}

} // namespace

const LintRule claimNeverBinds{
    .id = "claim-never-binds",
    .severity = Severity::Error,
    .description = "The claims of several pods name one volume, or the files have fewer hand-made volumes than such "
                   "claims. The second case is a warning, because your cluster may have more volumes.",
    .consequence = "A replica stays Pending. A disruption budget then blocks each drain of the other replica's node.",
    .fix = I18n::trNoop("Give each pod a PersistentVolume, and choose them by a selector instead of volumeName."),
    .evidence = "https://kubernetes.io/docs/concepts/storage/persistent-volumes/",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Storage)}),
    .check = checkClaimNeverBinds,
    .isMaskedByLab = true,
};

const LintRule updateWaitsForVolume{
    .id = "update-waits-for-volume",
    .severity = Severity::Warning,
    .description =
        "A Deployment has a rolling update, and a ReadWriteOnce claim or the data of a Prometheus on a claim.",
    .consequence = "On another node the new pod gets no volume, and on the same node Prometheus cannot lock its data. "
                   "The old pod goes on with its old flags.",
    .fix = I18n::trNoop("In the strategy, set rollingUpdate: {maxSurge: 0, maxUnavailable: 1}."),
    .evidence = "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Storage)}),
    .check = checkUpdateWaitsForVolume,
};

const LintRule updateSkipsPods{
    .id = "update-skips-pods",
    .severity = Severity::Hint,
    .description = "Replicas have the update strategy OnDelete, or a partition.",
    .consequence = "After a change, the replicas run with different flags until somebody replaces the old pods.",
    .fix = I18n::trNoop("Use RollingUpdate without a partition, or replace each pod after a change."),
    .evidence = "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/",
    .requirements = RuleRequirements(),
    .check = checkUpdateSkipsPods,
};

const LintRule serviceNotHeadless{
    .id = "service-not-headless",
    .severity = Severity::Warning,
    .description = "A peer or an Alertmanager is named as POD.SERVICE, but that Service has a cluster IP.",
    .consequence = "Kubernetes promises such names only below a headless Service. CoreDNS answers anyway. With "
                   "kube-dns, the alerts or the gossip reach nobody.",
    .fix = I18n::trNoop("Create the Service again with clusterIP: None, or give each pod a headless Service."),
    .evidence = "https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/",
    .requirements = RuleRequirements({needs::alertmanagerNetwork}),
    .check = checkServiceNotHeadless,
};

} // namespace halab::lint
