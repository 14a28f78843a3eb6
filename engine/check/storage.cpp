// Lint rules for data directories, volumes, mounts and WAL replay.

#include "base/durations.h"
#include "base/words.h"
#include "check/families.h"
#include "check/server_facts.h"
#include "deploy/paths.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace halab::deploy::lint {

namespace storage {

void lookForShared(const View& view, Report& report)
{
    std::map<std::pair<Kind, std::string>, const Server*> owners;
    for (const Server& server : view.deployment().servers) {
        if (server.kind == Kind::Other || server.data.identity.empty())
            continue;
        const auto [known, isNew] = owners.emplace(std::pair{server.kind, server.data.identity}, &server);
        if (!isNew)
            report.add({known->second, &server}, server.data.place,
                filled(Words::tr(
                           "%1 and %2 use the same data folder. They damage each other's data, or one does not start."),
                    {known->second->name, server.name}));
    }
}

void lookForForgetful(const View& view, Report& report)
{
    std::set<std::string> resources; // to report only one pod per resource
    for (const Server& server : view.deployment().servers) {
        if (server.kind == Kind::Other || server.data.outlivesServer != Answer::No || isAgent(server) ||
            (!server.resource.empty() && !resources.insert(server.site + "/" + server.resource).second))
            continue;
        const std::string what =
            server.kind == Kind::Prometheus ? Words::tr("its samples") : Words::tr("its silences and notification log");
        const std::string where = server.data.isCarriedOver
            ? Words::tr("%1 keeps %2 in a volume without a name. After `docker compose down`, it starts without them.")
            : Words::tr("%1 keeps %2 in its container. They are lost when the container is replaced.");
        report.add(server.data.place, filled(where, {server.name, what}));
    }
}

bool isConfiguration(const File& file)
{
    return std::ranges::any_of(std::array<std::string_view, 5>{".yml", ".yaml", ".rules", ".json", ".tmpl"},
        [&](std::string_view ending) { return file.path.ends_with(ending); });
}

/// Returns true for a Docker Swarm task. Swarm mounts copies of files, which change only when the service is updated.
bool isInSwarm(const View& view, const Server& server)
{
    const Resource* resource = view.resourceOf(server);
    return server.machine.empty() && (resource == nullptr || !resource->isKubernetes);
}

void lookForFilesAlone(const View& view, Report& report)
{
    std::set<std::string> resources;
    for (const Server& server : view.deployment().servers) {
        const bool isNew = server.resource.empty() || resources.insert(server.site + "/" + server.resource).second;
        if (server.kind == Kind::Other || !isNew || isInSwarm(view, server))
            continue;
        const auto file = std::ranges::find_if(
            server.files, [](const File& one) { return one.isMountedAlone && isConfiguration(one); });
        if (file != server.files.end())
            report.add(file->mount,
                filled(
                    Words::tr("%1 may keep reading the old %2 after an edit, because the file is mounted on its own."),
                    {server.name, std::string(fileNameOf(file->path))}));
    }
}

void lookForNetworkFileSystems(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers)
        if (server.kind == Kind::Prometheus && server.data.isNetworkFileSystem == Answer::Yes)
            report.add(server.data.place,
                filled(Words::tr("%1 stores its samples on a network file system, which can damage them."),
                    {server.name}));
}

void lookForShortStarts(const View& view, Report& report)
{
    constexpr auto enough = std::chrono::minutes{5};
    for (const Server* server : view.deployment().ofKind(Kind::Prometheus))
        if (const auto& limit = server->startLimit; limit && limit->time < enough)
            report.add(limit->place,
                filled(Words::tr("This %1 restarts a Prometheus that is not ready about %2 after its start. If "
                                 "replaying the write-ahead log takes longer, it never comes back."),
                    {limit->probe, formatDuration(limit->time)}));
}

} // namespace storage

const Rule sharedDataFolder{
    .id = "shared-data-folder",
    .severity = Severity::Error,
    .found =
        "Two Prometheus servers or two Alertmanagers use the same data folder, volume or claim. The same is true for a "
        "service with one volume and several replicas. With volumeClaimTemplates, each pod has its own volume.",
    .happens =
        "Prometheus 3.5 refuses to start (lock DB directory). The versions in Debian 12 and 13 start without an error, "
        "and both servers write to the same write-ahead log. Alertmanagers overwrite each other's silences.",
    .isMeasured = true,
    .fix = Words::marked("Give each server its own volume. In Kubernetes, use volumeClaimTemplates."),
    .evidence = "HC#1471 P#4761 P#9029 PO#855",
    .look = storage::lookForShared,
};

const Rule forgetful{
    .id = "forgetful",
    .severity = Severity::Warning,
    .found = "A server has no volume that outlives its container or pod.",
    .happens = "After a restart of all Alertmanagers, the silences are gone and all notifications are sent again. "
               "Prometheus loses its samples with the pod.",
    .fix = Words::marked("Store the data on a volume. With prometheus-operator, set storage in the resource."),
    .evidence = "AM#1673 AM#2654 HC#335 https://github.com/GoogleCloudPlatform/prometheus-engine/issues/685",
    .look = storage::lookForForgetful,
};

const Rule fileMountedAlone{
    .id = "file-mounted-alone",
    .severity = Severity::Warning,
    .found = "A configuration file is mounted on its own instead of with its folder.",
    .happens = "Many editors replace the file, but the container keeps the old one. A reload reports success, and one "
               "server of the pair still runs with the old rules.",
    .fix = Words::marked("Mount the folder that contains the file."),
    .evidence = "P#2544 https://github.com/vonrobak/fedora-homelab-containers/issues/276",
    .look = storage::lookForFilesAlone,
};

const Rule networkFileSystem{
    .id = "network-file-system",
    .severity = Severity::Warning,
    .found = "Prometheus stores its samples on a network file system, such as NFS or EFS.",
    .happens = "File locks fail, and blocks are damaged.",
    .fix = Words::marked("Use a block device or a local disk."),
    .evidence = "P#1600 P#2805",
    .look = storage::lookForNetworkFileSystems,
};

const Rule killedWhileReplaying{
    .id = "killed-while-replaying",
    .severity = Severity::Warning,
    .found = "A startupProbe or livenessProbe asks Prometheus for /-/ready, and gives up less than 5 minutes after the "
             "start. The operator's default is 15 minutes. HA Lab does not know how long your replay takes.",
    .happens = "Prometheus is not ready while it replays its write-ahead log. Kubernetes restarts it, and the replay "
               "begins again. Both replicas have logs of about the same size.",
    .fix = Words::marked("Let the livenessProbe ask /-/healthy, and give a startupProbe 15 minutes or more. With the "
                         "operator, set maximumStartupDurationSeconds."),
    .evidence = "PO#3391 PO#3211 PO#4730 "
                "https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/",
    .look = storage::lookForShortStarts,
};

} // namespace halab::deploy::lint
