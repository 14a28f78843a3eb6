// The export target for Docker Compose on one machine.

#include "deploy/upstream_releases.h"
#include "export/targets/writers.h"

namespace halab::exports {

namespace {

constexpr std::string_view composeHeaderTemplate =
    R"(# @WHO@ on one machine. This is fine for a test.
# To survive the failure of a machine, run one of each on two machines (see README.md).

@PROJECT@
services:
)";

constexpr std::string_view composeAlertmanagerTemplate = R"(  @NAME@:
    image: prom/alertmanager:@VERSION@
    restart: unless-stopped
    @WHY-STOP@
    stop_grace_period: 1m
    hostname: @NAME@
    command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --storage.path=/alertmanager
    - @URL@
    @MORE@
    @PEERS@
    @ENV@
    @WHY-PORTS@
    ports: ["127.0.0.1:@PORT@:9093"]
    volumes:
    @WHY-FOLDER@
    - ./@CONF@:/etc/alertmanager:ro,z
    @WHY-VOLUME@
    - @NAME@:/alertmanager
    @TAIL@

)";

constexpr std::string_view composePrometheusTemplate = R"(  @NAME@:
    image: prom/prometheus:@VERSION@
    restart: unless-stopped
    @WHY-STOP@
    stop_grace_period: 5m
    hostname: @NAME@
    command:
    - --config.file=/etc/prometheus/prometheus.yml
    - --storage.tsdb.path=/prometheus
    - --storage.tsdb.retention.time=@RETENTION@
    @SIZE@
    - @URL@
    @MORE@
    environment:
      @WHY-REPLICA@
      REPLICA: @NAME@
      @ENV@
    ports: ["127.0.0.1:@PORT@:9090"]
    volumes:
    - ./@CONF@:/etc/prometheus:ro,z
    @WHY-VOLUME@
    - @NAME@:/prometheus
    @TAIL@

)";

constexpr std::string_view composeReceiverTemplate =
    R"(  # A mock of your pager. To see the notifications: docker compose logs --follow @NAME@
  @NAME@:
    image: busybox:@VERSION@
    command: httpd -f -p 8080 -h /www
    volumes: ["./webhook:/www:ro,z"]
    logging: {driver: json-file, options: {max-size: 10m, max-file: '3'}}

)";

/// Returns `text` as a YAML comment for the first server of a kind, and an empty string for the others.
std::string commentForFirstMember(std::size_t member, std::string_view text)
{
    return member == 0 ? "    # " + std::string(text) + "\n" : "";
}

std::string renderComposeService(const ExportPlan& plan, const ServerGroup& group, std::size_t i)
{
    const bool isPrometheus = group.kind == deploy::ServerKind::Prometheus;
    std::string peers;
    for (const PlannedServer& peer : group.members)
        peers += "    - --cluster.peer=" + peer.name + ":9094\n";
    if (group.size() == 1)
        peers.clear();
    const std::string size = group.flagValue("storage.tsdb.retention.size", "");
    const std::string port = std::to_string(localPort(plan, group, i)), url = customExternalUrl(group, i);
    return fillPlaceholders(isPrometheus ? composePrometheusTemplate : composeAlertmanagerTemplate,
        {{"WHY-STOP",
             commentForFirstMember(i,
                 isPrometheus ? "A large server needs time to stop cleanly. If it is killed, its next start is slow."
                              : "A clean stop saves the silences and tells the other Alertmanagers.")},
            {"PEERS",
                (i == 0 && group.size() > 1
                        ? commentForFirstMember(0,
                              group.size() == 2
                                  ? "Both Alertmanagers know both peers. So the last one to start finds the other."
                                  : "All Alertmanagers know all peers. So the last one to start finds the others.")
                        : "") +
                    peers},
            {"WHY-PORTS",
                commentForFirstMember(
                    i, "Only the web port is published. Gossip (9094, TCP and UDP) stays inside the network.")},
            {"WHY-FOLDER",
                commentForFirstMember(i,
                    "Mount the folder, not the file. If an editor replaces the file, the container would keep the old "
                    "one.")},
            {"WHY-VOLUME",
                commentForFirstMember(i,
                    isPrometheus ? "Each server needs its own volume. Two servers would destroy each other's data."
                                 : "Each Alertmanager needs its own volume, for silences and the notification log.")},
            {"WHY-REPLICA",
                i == 0 ? "      # Becomes the label that tells " + std::string(group.size() == 2 ? "the two" : "them") +
                        " apart. Everything else is the same.\n"
                       : ""},
            {"TAIL", composeServiceTail(group, group.members[i].name)},
            {"ENV",
                (isPrometheus || group.environment.empty() ? "" : "    environment:\n") +
                    formatEnvironment(group, "      @K@: '@V@'\n")},
            {"RETENTION", retentionTime(group)},
            {"SIZE", size.empty() ? "" : "    - --storage.tsdb.retention.size=" + size + "\n"},
            {"MORE", formatExtraFlags(group, "    - @A@\n", quotedForCompose)},
            {"CONF", configFolderOf(plan, group, i)},
            {"URL",
                quotedForCompose("--web.external-url=" +
                    (url.empty() ? group.web.urlPrefix() + "127.0.0.1:" + port + externalUrlPath(group) : url))},
            {"PORT", port}, {"VERSION", group.release.imageTag()}, {"NAME", group.members[i].name}});
}

} // namespace

ContainerCommands composeCommands(const std::string& compose)
{
    return {.exec = compose + " exec -T \"@NAME@\"",
        .logsSince = compose + R"( logs --since "@TIME@" "@NAME@")",
        .serversOnThisMachine = [](const ServerGroup& group) { return "'" + joinMemberNames(group) + "'"; }};
}

void writeCompose(const ExportPlan& plan, ExportResult& out)
{
    std::string text = fillPlaceholders(
        composeHeaderTemplate, {{"WHO", describeServerCounts(plan)}, {"PROJECT", composeProjectName(plan)}});
    std::string volumes = "volumes:\n";
    for (const ServerGroup* group : {&plan.alertmanager, &plan.prometheus})
        for (std::size_t i = 0; i < group->size(); ++i) {
            text += renderComposeService(plan, *group, i);
            volumes += "  " + group->members[i].name + ":\n";
        }
    if (usesLabReceiver(plan))
        text += fillPlaceholders(
            composeReceiverTemplate, {{"NAME", plan.labReceiverHost}, {"VERSION", std::string(deploy::busyboxTag)}});
    addGeneratedFile(out, "compose.yaml", text + volumes);
    addConfigFiles(plan, out);
    addReceiverScript(plan, out);

    addContainerSteps(plan, out, composeCommands());
    out.runbook.installation.push_back({"docker compose up --detach", "Start the servers."});
    addVerificationSteps(plan, out,
        {.execPrefix = "docker compose exec @NAME@ ",
            .logs = usesLabReceiver(plan) ? "docker compose logs --follow " + plan.labReceiverHost + " &" : "",
            .setLastServerRunning = [](const ServerGroup& group, bool isRunning) {
                return (isRunning ? "docker compose start " : "docker compose stop ") + group.members.back().name;
            }});
    out.runbook.prerequisites.emplace_back(
        "Docker with Compose 2 or later, and no other Compose project of the same name.");
    out.runbook.removal.push_back({"docker compose down", "Remove the containers. The volumes stay."});
}

} // namespace halab::exports
