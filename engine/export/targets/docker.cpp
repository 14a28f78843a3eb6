// The export target for plain Docker: a script with the workshop's `docker run` commands.

#include "export/targets/writers.h"
#include "export/versions.h"

namespace halab::exports {

namespace {

constexpr std::string_view dockerScriptHeaderTemplate = R"sh(#!/bin/sh
# @WHO@ on one machine. This is fine for a test.
# To survive the failure of a machine, run one of each on two machines (see README.md).
set -eu
cd "$(dirname "$0")"
@VERSIONS@

docker network create --label halab.export=@NETWORK@ @NETWORK@

)sh";

constexpr std::string_view dockerAlertmanagerTemplate = R"sh(@START@@FOR@; do
  # Each Alertmanager needs its own volume, for silences and the notification log.
  @WHY-PEERS@
  # Mount the folder, not the file. If an editor replaces the file, the container would keep the old one.
  docker run --detach --name "@PREFIX@@NAME@" --hostname "@NAME@" --network @NETWORK@ \
    --network-alias "@NAME@" --label halab.export=@NETWORK@ \
    --restart unless-stopped --stop-timeout 60 \
    --log-driver json-file --log-opt max-size=10m --log-opt max-file=3 \
    --publish "127.0.0.1:@PORT@:9093" \
    --volume "@PREFIX@@NAME@:/alertmanager" \
    --volume "$PWD/@CONF@:/etc/alertmanager:ro,z" \
    @OPTIONS@
    "$ALERTMANAGER" \
    --config.file=/etc/alertmanager/alertmanager.yml \
    --storage.path=/alertmanager \
    @MORE@
    --web.external-url=@URL@@PEERS@
  @NEXT@
done

)sh";

constexpr std::string_view dockerPrometheusTemplate = R"sh(@START@@FOR@; do
  # Each server needs its own volume. Two servers would destroy each other's data.
  # REPLICA becomes the label that tells @THEM@ apart. Everything else is the same.
  docker run --detach --name "@PREFIX@@NAME@" --hostname "@NAME@" --network @NETWORK@ \
    --network-alias "@NAME@" --label halab.export=@NETWORK@ \
    --restart unless-stopped --stop-timeout 300 \
    --log-driver json-file --log-opt max-size=10m --log-opt max-file=3 \
    --publish "127.0.0.1:@PORT@:9090" \
    --volume "@PREFIX@@NAME@:/prometheus" \
    --volume "$PWD/@CONF@:/etc/prometheus:ro,z" \
    --env "REPLICA=@NAME@" \
    @OPTIONS@
    "$PROMETHEUS" \
    --config.file=/etc/prometheus/prometheus.yml \
    --storage.tsdb.path=/prometheus \
    --storage.tsdb.retention.time=@RETENTION@ \
    @SIZE@
    @MORE@
    --web.external-url=@URL@
  @NEXT@
done

)sh";

constexpr std::string_view dockerReceiverTemplate =
    R"sh(# Stands in for your pager. To see the notifications: docker logs --follow @PREFIX@@NAME@
docker run --detach --name @PREFIX@@NAME@ --network @NETWORK@ --network-alias @NAME@ \
  --label halab.export=@NETWORK@ --volume "$PWD/webhook:/www:ro,z" \
  --log-driver json-file --log-opt max-size=10m --log-opt max-file=3 \
  busybox:@VERSION@ httpd -f -p 8080 -h /www
)sh";

std::string renderDockerRunLoop(const ExportPlan& plan, const ServerGroup& group)
{
    const bool isPrometheus = group.kind == deploy::ServerKind::Prometheus;
    const bool isNumbered = hasSequentialNames(group);
    const std::size_t firstPort = localPort(plan, group, 0);
    const std::string name = !isNumbered ? "$name" : isPrometheus ? "prometheus-$n" : "alertmanager-$n";
    const std::string port = isNumbered ? "$((" + std::to_string(firstPort - 1) + " + n))" : "$port";
    const std::string url = sharedExternalUrl(group);
    std::string peers;
    for (const PlannedServer& peer : group.members)
        if (group.size() > 1)
            peers += " \\\n    --cluster.peer=" + peer.name + ":9094";
    const std::string peersComment = group.size() == 2
        ? "  # Both Alertmanagers know both peers. So the last one to start finds the other.\n"
          "  # Gossip (9094, TCP and UDP) stays inside the network.\n"
        : "  # All Alertmanagers know all peers. So the last one to start finds the others.\n"
          "  # Gossip (9094, TCP and UDP) stays inside the network.\n";
    const std::string size = group.flagValue("storage.tsdb.retention.size", "");
    const std::string options =
        (group.secretFiles.empty() ? "" : "    --volume \"$PWD/" + secretsMount(group, name) + "\" \\\n") +
        formatEnvironment(group, "    --env @K@=@V@ \\\n") +
        formatResourceLines(
            group, {"    --memory @SIZE@ \\\n", "    --memory-reservation @SIZE@ \\\n", "    --cpus @CORES@ \\\n"});
    return fillPlaceholders(isPrometheus ? dockerPrometheusTemplate : dockerAlertmanagerTemplate,
        {{"START",
             (isNumbered ? "" : "port=" + std::to_string(firstPort) + "\n") +
                 (group.size() > 1 ? "" : "# shellcheck disable=SC2043 # there is only one server so far\n")},
            {"FOR", isNumbered ? "for n in " + numberSequence(group.size()) : "for name in " + joinMemberNames(group)},
            {"WHY-PEERS", group.size() > 1 ? peersComment : ""}, {"PEERS", peers},
            {"URL",
                url.empty() ? "\"" + group.web.urlPrefix() + "127.0.0.1:" + port + externalUrlPath(group) + "\""
                            : quotedForShell(url)},
            {"PORT", port}, {"OPTIONS", options}, {"NEXT", isNumbered ? "" : "  port=$((port + 1))\n"},
            {"THEM", group.size() == 2 ? "the two" : "them"},
            {"CONF", group.areFilesShared() ? "conf" : "conf/" + name},
            {"MORE", formatExtraFlags(group, "    @A@ \\\n", quotedForShell)},
            {"SIZE", size.empty() ? "" : "    --storage.tsdb.retention.size=" + quotedForShell(size) + " \\\n"},
            {"RETENTION", quotedForShell(retentionTime(group))}, {"NAME", name}});
}

} // namespace

void writeDocker(const ExportPlan& plan, ExportResult& out)
{
    std::string images;
    if (!plan.prometheus.empty())
        images += "PROMETHEUS=prom/prometheus:" + plan.prometheus.release.imageTag() + "\n";
    if (!plan.alertmanager.empty())
        images += "ALERTMANAGER=prom/alertmanager:" + plan.alertmanager.release.imageTag() + "\n";
    std::string text =
        fillPlaceholders(dockerScriptHeaderTemplate, {{"WHO", describeServerCounts(plan)}, {"VERSIONS", images}});
    for (const ServerGroup* group : {&plan.alertmanager, &plan.prometheus})
        if (!group->empty())
            text += renderDockerRunLoop(plan, *group);
    const std::string receiver = usesLabReceiver(plan) ? " " + plan.platform.namePrefix + plan.labReceiverHost : "";
    if (!receiver.empty())
        text += fillPlaceholders(
            dockerReceiverTemplate, {{"NAME", plan.labReceiverHost}, {"VERSION", std::string(versions::busybox)}});
    const std::string& prefix = plan.platform.namePrefix;
    addGeneratedFile(
        out, "start.sh", fillPlaceholders(text, {{"NETWORK", plan.platform.name}, {"PREFIX", prefix}}), true);
    addConfigFiles(plan, out);
    addReceiverScript(plan, out);
    reportDifferingExternalUrls(plan, out);
    addContainerSteps(plan, out,
        {.exec = "docker exec \"" + prefix + "@NAME@\"",
            .logsSince = R"(docker logs --since "@TIME@" ")" + prefix + "@NAME@\"",
            .serversOnThisMachine = composeCommands().serversOnThisMachine});
    out.runbook.installation.push_back({"./start.sh", "Start the servers."});
    addVerificationSteps(plan, out,
        {.execPrefix = "docker exec " + prefix + "@NAME@ ",
            .logs = receiver.empty() ? "" : "docker logs --follow" + receiver + " &",
            .setLastServerRunning = [&](const ServerGroup& group, bool isRunning) {
                return (isRunning ? "docker start " : "docker stop ") + prefix + group.members.back().name;
            }});
    out.runbook.prerequisites.emplace_back(
        "Docker, without a network, containers or volumes of the names in `start.sh`. If "
        "you have some, export again with `--name`.");
    const std::string filter = "--filter label=halab.export=" + plan.platform.name;
    out.runbook.removal.push_back(
        {"docker rm --force $(docker ps --all --quiet " + filter + ") && docker network prune --force " + filter,
            "Remove the containers and their network. The volumes stay."});
}

} // namespace halab::exports
