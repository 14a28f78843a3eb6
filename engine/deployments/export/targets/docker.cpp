// The export target for plain Docker: a script with the workshop's `docker run` commands.

#include "base/shell_quote.h"
#include "base/text.h"
#include "deploy/upstream_releases.h"
#include "export/targets/writers.h"

#include <ranges>

namespace halab::exports {

namespace {

constexpr std::string_view dockerScriptHeaderTemplate = R"sh(#!/bin/sh
# @WHO@ on one machine. This is fine for a test.
# To survive the failure of a machine, run one of each on two machines (see README.md).
#
# ./start.sh [SERVER...] starts these servers, or all. It replaces running ones, one at a time. Their volumes stay.
set -eu
cd "$(dirname "$0")"
@VERSIONS@

fail() { echo "$*" >&2 && exit 1; }
selection=$*
for server in "$@"; do
  echo " @SERVERS@ " | grep -qF " $server " || fail "$server is none of: @SERVERS@"
done
is_selected() { [ -z "$selection" ] || echo " $selection " | grep -qF " $1 "; }

# make_way CONTAINER IMAGE: gets the image, and then removes the old container. Only a clean stop saves the silences.
make_way() {
  docker image inspect "$2" >/dev/null 2>&1 || docker pull "$2"
  old=$(docker ps --all --quiet --filter label=halab.export=@NETWORK@ --filter "name=^$1\$")
  [ -z "$old" ] || { docker stop "$old" && docker rm "$old"; } >/dev/null
}

# wait_until_ready CONTAINER URL. With TLS or a password, the status 400 or 401 only shows that it listens.
wait_until_ready() {
  for _ in $(seq 600); do
    answer=$(docker exec "$1" wget -q -Y off -O - "$2" 2>&1) && return
    case $answer in *' 400 '* | *' 401 '*) return 0 ;; esac
    [ "$(docker inspect --format '{{.RestartCount}}' "$1")" = 0 ] || break
    sleep 1
  done
  fail "$1 does not start, so the remaining servers stay as they are. Read: docker logs $1"
}

docker network ls --quiet --filter label=halab.export=@NETWORK@ | grep -q . ||
  docker network create --label halab.export=@NETWORK@ @NETWORK@

)sh";

constexpr std::string_view dockerAlertmanagerTemplate = R"sh(@START@@FOR@; do
  @NEXT@
  is_selected "@NAME@" || continue
  make_way "@PREFIX@@NAME@" "$@IMAGE@"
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
  wait_until_ready "@PREFIX@@NAME@" @READY@
done

)sh";

constexpr std::string_view dockerPrometheusTemplate = R"sh(@START@@FOR@; do
  @NEXT@
  is_selected "@NAME@" || continue
  make_way "@PREFIX@@NAME@" "$@IMAGE@"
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
  wait_until_ready "@PREFIX@@NAME@" @READY@
done

)sh";

constexpr std::string_view dockerReceiverTemplate =
    R"sh(# A mock of your pager. To see the notifications: docker logs --follow @PREFIX@@NAME@
[ -z "$selection" ] || exit 0
make_way @PREFIX@@NAME@ busybox:@VERSION@
docker run --detach --name @PREFIX@@NAME@ --network @NETWORK@ --network-alias @NAME@ \
  --label halab.export=@NETWORK@ --volume "$PWD/webhook:/www:ro,z" \
  --log-driver json-file --log-opt max-size=10m --log-opt max-file=3 \
  busybox:@VERSION@ httpd -f -p 8080 -h /www
)sh";

/// Returns the numbers from 1 to `count`: "1 2 3".
std::string numberSequence(std::size_t count)
{
    return joined(std::views::iota(std::size_t{1}, count + 1), " ", [](std::size_t i) { return std::to_string(i); });
}

/// Returns true if the servers in `group` are named after their program and numbered from 1, such as prometheus-1 and
/// prometheus-2. A shell loop can then generate the names.
bool hasSequentialNames(const ServerGroup& group)
{
    for (std::size_t i = 0; i < group.size(); ++i)
        if (group.members[i].name != programName(group.kind) + "-" + std::to_string(i + 1))
            return false;
    return true;
}

/// Returns the loop that starts `count` members of `group`, from the index `first` on.
std::string renderDockerRunLoop(const ExportPlan& plan, const ServerGroup& group, std::size_t first, std::size_t count)
{
    const bool isPrometheus = group.kind == deploy::ServerKind::Prometheus;
    const bool isNumbered = count == group.size() && hasSequentialNames(group);
    const std::size_t firstPort = localPort(plan, group, first);
    const std::string name = !isNumbered ? "$name" : isPrometheus ? "prometheus-$n" : "alertmanager-$n";
    const std::string port = isNumbered ? "$((" + std::to_string(firstPort - 1) + " + n))" : "$port";
    const std::string url = customExternalUrl(group, first);
    std::string peers;
    for (const PlannedServer& peer : group.members)
        if (group.size() > 1)
            peers += " \\\n    --cluster.peer=" + peer.name + ":9094";
    std::string peersComment = group.size() == 2
        ? "  # Both Alertmanagers know both peers. So the last one to start finds the other.\n"
        : "  # All Alertmanagers know all peers. So the last one to start finds the others.\n";
    peersComment += "  # Gossip (9094, TCP and UDP) stays inside the network.\n";
    const std::string size = group.flagValue("storage.tsdb.retention.size", "");
    const std::string options =
        (group.secretFiles.empty() ? "" : "    --volume \"$PWD/" + secretsMount(group, name) + "\" \\\n") +
        formatEnvironment(group, "    --env @K@=@V@ \\\n") +
        formatResourceLines(
            group, {"    --memory @SIZE@ \\\n", "    --memory-reservation @SIZE@ \\\n", "    --cpus @CORES@ \\\n"});
    return fillPlaceholders(isPrometheus ? dockerPrometheusTemplate : dockerAlertmanagerTemplate,
        {{"START",
             (isNumbered ? "" : "port=" + std::to_string(firstPort - 1) + "\n") +
                 (count > 1 ? "" : "# shellcheck disable=SC2043 # only one server has these flags\n")},
            {"FOR",
                isNumbered ? "for n in " + numberSequence(group.size())
                           : "for name in " +
                        joined(std::span(group.members).subspan(first, count), " ", &PlannedServer::name)},
            {"WHY-PEERS", group.size() > 1 ? peersComment : ""}, {"PEERS", peers},
            {"URL",
                url.empty() ? "\"" + group.web.urlPrefix() + "127.0.0.1:" + port + externalUrlPath(group) + "\""
                            : quotedForShell(url)},
            {"IMAGE", isPrometheus ? "PROMETHEUS" : "ALERTMANAGER"},
            {"READY",
                quotedForShell("http://127.0.0.1:" + std::to_string(defaultWebPort(group.kind)) + routePrefixOf(group) +
                    "/-/ready")},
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
    std::string text = fillPlaceholders(dockerScriptHeaderTemplate,
        {{"WHO", describeServerCounts(plan)}, {"VERSIONS", images},
            {"SERVERS",
                std::string(trimmed(joinMemberNames(plan.alertmanager) + " " + joinMemberNames(plan.prometheus)))}});
    for (const ServerGroup* group : {&plan.alertmanager, &plan.prometheus}) {
        const std::size_t count = hasDifferingExternalUrls(*group) ? 1 : group->size();
        for (std::size_t first = 0; first < group->size(); first += count)
            text += renderDockerRunLoop(plan, *group, first, count);
    }
    const std::string receiver = usesLabReceiver(plan) ? " " + plan.platform.namePrefix + plan.labReceiverHost : "";
    if (!receiver.empty())
        text += fillPlaceholders(
            dockerReceiverTemplate, {{"NAME", plan.labReceiverHost}, {"VERSION", std::string(deploy::busyboxTag)}});
    const std::string& prefix = plan.platform.namePrefix;
    addGeneratedFile(
        out, "start.sh", fillPlaceholders(text, {{"NETWORK", plan.platform.name}, {"PREFIX", prefix}}), true);
    addConfigFiles(plan, out);
    addReceiverScript(plan, out);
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
    out.runbook.removal.push_back({"docker stop $(docker ps --all --quiet " + filter +
            ")\ndocker container prune --force " + filter + " && docker network prune --force " + filter,
        "Stop the servers, so that they save their silences. Remove the containers and their network. The volumes "
        "stay."});
}

} // namespace halab::exports
