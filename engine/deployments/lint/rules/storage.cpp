// Lint rules for data directories, volumes, mounts and WAL replay.

#include "base/durations.h"
#include "base/i18n.h"
#include "deploy/paths.h"
#include "lint/finding_message.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace halab::lint {

namespace {

void checkSharedDataFolder(const DeploymentView& view, RuleReporter& report)
{
    std::map<std::pair<deploy::ServerKind, std::string>, const deploy::DeployedServer*> owners;
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (server.kind == deploy::ServerKind::Other || server.storage.identity.empty())
            continue;
        const auto [owner, isNew] = owners.emplace(std::pair{server.kind, server.storage.identity}, &server);
        if (!isNew)
            report.add({owner->second, &server}, server.storage.location,
                formatMessage(
                    I18n::tr(
                        "%1 and %2 use the same data folder. They damage each other's data, or one does not start."),
                    asSubject(owner->second->name), asSubject(server.name)));
    }
}

void checkStorageNotPersistent(const DeploymentView& view, RuleReporter& report)
{
    std::set<std::string> resources; // to report only one pod per resource
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (server.kind == deploy::ServerKind::Other || server.storage.outlivesServer != deploy::Tristate::No ||
            isAgent(server) ||
            (!server.resource.empty() && !resources.insert(server.site + "/" + server.resource).second))
            continue;
        const std::string lostData = server.kind == deploy::ServerKind::Prometheus
            ? I18n::tr("its samples")
            : I18n::tr("its silences and notification log");
        const std::string messageTemplate = server.storage.isAnonymousVolume
            ? I18n::tr("%1 keeps %2 in a volume without a name. After `docker compose down`, it starts without them.")
            : I18n::tr("%1 keeps %2 in its container. They are lost when the container is replaced.");
        report.add(
            {&server}, server.storage.location, formatMessage(messageTemplate, asSubject(server.name), lostData));
    }
}

bool hasConfigExtension(const deploy::ServerFile& file)
{
    return std::ranges::any_of(std::array<std::string_view, 5>{".yml", ".yaml", ".rules", ".json", ".tmpl"},
        [&](std::string_view extension) { return file.path.ends_with(extension); });
}

/// Returns true for a Docker Swarm task. Swarm mounts copies of files, which change only when the service is updated.
bool isInSwarm(const DeploymentView& view, const deploy::DeployedServer& server)
{
    const deploy::WorkloadResource* resource = view.resourceOf(server);
    return server.machine.empty() && (resource == nullptr || !resource->isKubernetes);
}

void checkFileMountedAlone(const DeploymentView& view, RuleReporter& report)
{
    std::set<std::string> resources;
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        const bool isNew = server.resource.empty() || resources.insert(server.site + "/" + server.resource).second;
        if (server.kind == deploy::ServerKind::Other || !isNew || isInSwarm(view, server))
            continue;
        const auto file = std::ranges::find_if(server.files, [](const deploy::ServerFile& candidate) {
            return candidate.isMountedAlone && hasConfigExtension(candidate);
        });
        if (file != server.files.end())
            report.add(file->mountLocation,
                formatMessage(
                    I18n::tr("%1 may keep reading the old %2 after an edit, because the file is mounted on its own."),
                    asSubject(server.name), std::string(fileNameOf(file->path))));
    }
}

void checkNetworkFileSystem(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers)
        if (server.kind == deploy::ServerKind::Prometheus &&
            server.storage.isNetworkFileSystem == deploy::Tristate::Yes)
            report.add(server.storage.location,
                formatMessage(I18n::tr("%1 stores its samples on a network file system, which can damage them."),
                    asSubject(server.name)));
}

void checkKilledWhileReplaying(const DeploymentView& view, RuleReporter& report)
{
    constexpr auto startupTimeMin = std::chrono::minutes{5};
    for (const deploy::DeployedServer* server : view.deployment().serversOfKind(deploy::ServerKind::Prometheus))
        if (const auto& limit = server->startupDeadline; limit && limit->time < startupTimeMin)
            report.add({server}, limit->location,
                formatText(I18n::tr("This %1 restarts a Prometheus that is not ready about %2 after its start. If "
                                    "replaying the write-ahead log takes longer, it never comes back."),
                    {limit->probe, formatDuration(limit->time)}));
}

} // namespace

const LintRule sharedDataFolder{
    .id = "shared-data-folder",
    .severity = Severity::Error,
    .description =
        "Two Prometheus servers or two Alertmanagers use the same data folder, volume or claim. The same is true for a "
        "service with one volume and several replicas. With volumeClaimTemplates, each pod has its own volume.",
    .consequence =
        "Prometheus 3.5 refuses to start (lock DB directory). The versions in Debian 12 and 13 start without an error, "
        "and both servers write to the same write-ahead log. Alertmanagers overwrite each other's silences.",
    .isMeasured = true,
    .fix = I18n::trNoop("Give each server its own volume. In Kubernetes, use volumeClaimTemplates."),
    .evidence = "HC#1471 P#4761 P#9029 PO#855",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Storage)}),
    .check = checkSharedDataFolder,
    .isMaskedByLab = true,
    .breaksLessons = true,
    .chartAdvice = {.prometheus = "statefulSet: {enabled: true}"},
};

constexpr auto storageNotPersistentAdvice = std::to_array<SyntaxAdvice>({
    {deploy::ServerSyntax::Operator, I18n::trNoop("In the spec of the %1 resource, set storage.volumeClaimTemplate.")},
    {deploy::ServerSyntax::Workload,
        I18n::trNoop("Run %1 as a StatefulSet with volumeClaimTemplates, and mount the volume at %2.")},
    {deploy::ServerSyntax::Compose, I18n::trNoop("Below volumes of the %1 service, mount a named volume at %2.")},
});

const LintRule storageNotPersistent{
    .id = "forgetful",
    .severity = Severity::Warning,
    .description = "A server has no volume that outlives its container or pod.",
    .consequence = "After a restart of all Alertmanagers, the silences are gone and all notifications are sent again. "
                   "Prometheus loses its samples with the pod.",
    .fix = I18n::trNoop("Store the data on a volume. With prometheus-operator, set storage in the resource."),
    .evidence = "AM#1673 AM#2654 HC#335 https://github.com/GoogleCloudPlatform/prometheus-engine/issues/685",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Storage)}),
    .check = checkStorageNotPersistent,
    .chartAdvice = {.stackPrometheus = "prometheusSpec: {storageSpec: {volumeClaimTemplate: {spec: {resources: "
                                       "{requests: {storage: 50Gi}}}}}}",
        .stackAlertmanager =
            "alertmanagerSpec: {storage: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 1Gi}}}}}}",
        .prometheus = "persistentVolume: {enabled: true}",
        .alertmanager = "persistence: {enabled: true}"},
    .syntaxAdvice = storageNotPersistentAdvice,
};

const LintRule fileMountedAlone{
    .id = "file-mounted-alone",
    .severity = Severity::Warning,
    .description = "A configuration file is mounted on its own instead of with its folder.",
    .consequence =
        "Many editors replace the file, but the container keeps the old one. A reload reports success, and one "
        "server of the pair still runs with the old rules.",
    .fix = I18n::trNoop("Mount the folder that contains the file."),
    .evidence = "P#2544 https://github.com/vonrobak/fedora-homelab-containers/issues/276",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Storage)}),
    .check = checkFileMountedAlone,
};

const LintRule networkFileSystem{
    .id = "network-file-system",
    .severity = Severity::Warning,
    .description = "Prometheus stores its samples on a network file system, such as NFS or EFS.",
    .consequence = "File locks fail, and blocks are damaged.",
    .fix = I18n::trNoop("Use a block device or a local disk."),
    .evidence = "P#1600 P#2805",
    .requirements = RuleRequirements({needs::prometheus(deploy::ServerAspect::Storage)}),
    .check = checkNetworkFileSystem,
};

const LintRule killedWhileReplaying{
    .id = "killed-while-replaying",
    .severity = Severity::Warning,
    .description =
        "A startupProbe or livenessProbe asks Prometheus for /-/ready, and gives up less than 5 minutes after the "
        "start. The operator's default is 15 minutes. HA Lab does not know how long your replay takes.",
    .consequence =
        "Prometheus is not ready while it replays its write-ahead log. Kubernetes restarts it, and the replay "
        "begins again. Both replicas have logs of about the same size.",
    .fix = I18n::trNoop("Let the livenessProbe ask /-/healthy, and give a startupProbe 15 minutes or more. With the "
                        "operator, set maximumStartupDurationSeconds."),
    .evidence = "PO#3391 PO#3211 PO#4730 "
                "https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/",
    .requirements = RuleRequirements(),
    .check = checkKilledWhileReplaying,
    .chartAdvice = {.stackPrometheus = "prometheusSpec: {maximumStartupDurationSeconds: 900}"},
};

} // namespace halab::lint
