// The export target for Docker Compose on several machines: one shared compose.yaml, a file with variables for each
// machine, and compose.sh, which selects it.

#include "base/text.h"
#include "export/targets/shell_functions.h"
#include "export/targets/writers.h"

#include <algorithm>

namespace halab::exports {

namespace {

constexpr std::string_view multiMachineHeaderTemplate =
    R"(# @WHO@. Use the same file on @BOTH@. Start it with ./compose.sh.

@PROJECT@
services:
)";

constexpr std::string_view composeScriptTemplate = R"sh(#!/bin/sh
# ./compose.sh ARGUMENT...: calls Compose with the variables of the machine whose address this machine has. So the folder
# is the same on all machines, and a copy cannot turn one into another.
set -eu
cd "$(dirname "$0")"
files='@FILES@'
for file in $files; do
  if ip route get "$(sed -n 's/^ADDRESS=//p' "$file" | tr -d '[]')" 2>/dev/null | grep -q '^local'; then
    exec docker compose --env-file "$file" "$@"
  fi
done
echo "According to 'ip route get', this machine has the ADDRESS of none of these files: $files" >&2
exit 1
)sh";

constexpr std::string_view multiMachineAlertmanagerTemplate = R"(  alertmanager:
    image: prom/alertmanager:@VERSION@
    @PROFILE@
    restart: unless-stopped
    stop_grace_period: 1m
    command:
    - --config.file=/etc/alertmanager/alertmanager.yml
    - --storage.path=/alertmanager
    - @URL@
    @MORE@
    # The other machines reach this Alertmanager at this address. The default is the container's own address, which
    # they cannot reach. It must be an IP address, not a name.
    - --cluster.advertise-address=${ADDRESS}:9094
    @PEERS@
    @ENV@
    networks: {default: {aliases: ["${ALERTMANAGER_HOST:?use ./compose.sh}"]}}
    ports:
    - "${ADDRESS}:9093:9093"
    # Gossip needs both: UDP for probes, TCP for full state syncs. With only one, the Alertmanagers lose each other.
    - "${ADDRESS}:9094:9094/tcp"
    - "${ADDRESS}:9094:9094/udp"
    volumes:
    - ./@CONF@:/etc/alertmanager:ro,z
    - alertmanager:/alertmanager
    @TAIL@

)";

constexpr std::string_view multiMachinePrometheusTemplate = R"(  prometheus:
    image: prom/prometheus:@VERSION@
    @PROFILE@
    restart: unless-stopped
    stop_grace_period: 5m
    command:
    - --config.file=/etc/prometheus/prometheus.yml
    - --storage.tsdb.path=/prometheus
    - --storage.tsdb.retention.time=@RETENTION@
    @SIZE@
    - @URL@
    @MORE@
    environment:
      REPLICA: ${REPLICA:?use ./compose.sh}
      @ENV@
    networks: {default: {aliases: ["${PROMETHEUS_HOST:?use ./compose.sh}"]}}
    ports: ["${ADDRESS}:9090:9090"]
    # Resolves the names in the configuration files without DNS, which may have failed. The names of this machine get a
    # suffix here, so that they lead to the aliases. A request to its own published ports would pass its firewall.
    extra_hosts:
    @HOSTS@
    volumes:
    - ./@CONF@:/etc/prometheus:ro,z
    - prometheus:/prometheus
    @TAIL@

)";

/// Returns the Compose `extra_hosts` entries that map each server's name to its machine's address variable. Only a
/// machine's first entry checks that the variable is set, with ${MACHINE_1:?…}.
std::string renderExtraHosts(const ExportPlan& plan)
{
    std::string out;
    for (std::size_t i = 0; i < plan.machineAddresses.size(); ++i) {
        const std::string variable = "MACHINE_" + std::to_string(i + 1);
        std::string address = "${" + variable + ":?use ./compose.sh}";
        for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
            if (group->memberOnMachine(i) == nullptr)
                continue;
            out += "    - " + group->memberOnMachine(i)->host + "${SUFFIX_" + std::to_string(i + 1) + "}:" + address +
                "\n";
            address = "${" + variable + "}";
        }
    }
    return out;
}

std::string renderComposePeerFlags(const ExportPlan& plan)
{
    if (plan.alertmanager.size() == 2)
        return "    - --cluster.peer=${PEER}:9094\n";
    std::string out;
    for (std::size_t i = 0; plan.alertmanager.size() > 2 && i < plan.machineCount(); ++i)
        if (plan.alertmanager.memberOnMachine(i) != nullptr)
            out += "    - --cluster.peer=${MACHINE_" + std::to_string(i + 1) + "}:9094\n";
    return out;
}

/// Returns true if the servers in `group` run on some of the export's machines, but not on all. Their Compose service
/// then needs a profile.
bool needsProfile(const ServerGroup& group, const ExportPlan& plan)
{
    return !group.empty() && group.size() < plan.machineAddresses.size();
}

std::string renderProfilesVariable(const ExportPlan& plan, std::size_t machine)
{
    std::vector<std::string> activeProfiles;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        if (needsProfile(*group, plan) && group->memberOnMachine(machine) != nullptr)
            activeProfiles.push_back(programName(group->kind));
    const bool hasPrometheusProfile = needsProfile(plan.prometheus, plan),
               hasAlertmanagerProfile = needsProfile(plan.alertmanager, plan);
    if (!hasPrometheusProfile && !hasAlertmanagerProfile)
        return {};
    const std::string suffix = hasPrometheusProfile && hasAlertmanagerProfile ? "."
                                                                              : " in addition to the " +
            std::string(hasPrometheusProfile ? "Alertmanager" : "Prometheus") + ". Empty: nothing else.";
    return "# What runs here" + suffix + "\nCOMPOSE_PROFILES=" + joined(activeProfiles, ",") + "\n";
}

bool hasZones(const ExportPlan& plan)
{
    return std::ranges::any_of(
        plan.machinePlacements, [](const deploy::ServerPlacement& placement) { return !placement.zone.empty(); });
}

std::string variablePrefixOf(const ServerGroup& group)
{
    return group.kind == deploy::ServerKind::Prometheus ? "PROMETHEUS_" : "ALERTMANAGER_";
}

/// Returns the variables by which the servers of one machine reach each other over the Compose network.
std::string renderLocalNames(const ExportPlan& plan, std::size_t machine)
{
    std::string out;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        if (const PlannedServer* member = group->memberOnMachine(machine); !group->empty())
            out += variablePrefixOf(*group) + "HOST=" + (member != nullptr ? member->host : "none") + "\n";
    for (std::size_t i = 0; !plan.prometheus.empty() && i < plan.machineCount(); ++i)
        out += "SUFFIX_" + std::to_string(i + 1) + (i == machine ? "=.published\n" : "=\n");
    return out;
}

std::string defaultExternalUrl(const ServerGroup& group, const std::string& host)
{
    return group.web.urlPrefix() + host + ":" + std::to_string(defaultWebPort(group.kind)) + externalUrlPath(group);
}

std::string renderUrlVariable(const ExportPlan& plan, const ServerGroup& group, std::size_t machine)
{
    if (!hasDifferingExternalUrls(group))
        return {};
    std::string url = defaultExternalUrl(group, plan.machineHost(machine));
    for (std::size_t i = 0; i < group.size(); ++i)
        if (group.members[i].machineIndex == machine && !customExternalUrl(group, i).empty())
            url = customExternalUrl(group, i);
    replaceAll(url, "'", "%27");
    replaceAll(url, "\\", "%5C");
    return variablePrefixOf(group) + "URL='" + url + "'\n";
}

std::string renderEnvFile(const ExportPlan& plan, std::size_t machine)
{
    std::string out = "# The variables of " + plan.machineNames[machine] + ". compose.sh selects them by ADDRESS.\n";
    for (std::size_t i = 0; i < plan.machineAddresses.size(); ++i)
        out += "MACHINE_" + std::to_string(i + 1) + "=" + plan.machineHost(i) + "\n";
    out += "ADDRESS=" + plan.machineHost(machine) + "\n";
    const PlannedServer *server = plan.prometheus.memberOnMachine(machine),
                        *member = plan.alertmanager.memberOnMachine(machine);
    if (const auto& pair = plan.alertmanager.members; pair.size() == 2)
        out += "PEER=" + plan.machineHost(pair[member == pair.data() ? 1 : 0].machineIndex) + "\n";
    if (!plan.prometheus.empty()) // compose.yaml requires REPLICA on every machine
        out += "REPLICA=" + (server != nullptr ? server->name : "none") + "\n";
    if (!plan.alertmanager.areFilesShared() && member != nullptr)
        out += "MEMBER=" + member->name + "\n";
    out += renderLocalNames(plan, machine) + renderUrlVariable(plan, plan.prometheus, machine) +
        renderUrlVariable(plan, plan.alertmanager, machine);
    if (hasZones(plan))
        out += std::string(deploy::zoneVariable) + "=" + plan.machinePlacements[machine].zone + "\n";
    return out + renderProfilesVariable(plan, machine);
}

std::string renderMultiMachineService(const ServerGroup& group, const ExportPlan& plan)
{
    const bool isPrometheus = group.kind == deploy::ServerKind::Prometheus;
    const std::string size = group.flagValue("storage.tsdb.retention.size", ""), url = sharedExternalUrl(group);
    const std::string profile = !needsProfile(group, plan)
        ? ""
        : "    # Runs only on machines whose variables name this profile.\n    profiles: [" + programName(group.kind) +
            "]\n";
    const std::string variables =
        (hasZones(plan) ? fillPlaceholders("      @Z@: ${@Z@}\n", {{"Z", deploy::zoneVariable}}) : "") +
        formatEnvironment(group, "      @K@: '@V@'\n");
    return fillPlaceholders(isPrometheus ? multiMachinePrometheusTemplate : multiMachineAlertmanagerTemplate,
        {{"ENV", (isPrometheus || variables.empty() ? "" : "    environment:\n") + variables},
            {"TAIL", composeServiceTail(group, isPrometheus ? "${REPLICA}" : "${MEMBER}")},
            {"HOSTS", renderExtraHosts(plan)}, {"PEERS", renderComposePeerFlags(plan)}, {"PROFILE", profile},
            {"MORE", formatExtraFlags(group, "    - @A@\n", quotedForCompose)},
            {"CONF",
                group.areFilesShared() ? "conf"
                    : isPrometheus     ? "conf/${REPLICA}"
                                       : "conf/${MEMBER}"},
            {"RETENTION", retentionTime(group)},
            {"SIZE", size.empty() ? "" : "    - --storage.tsdb.retention.size=" + size + "\n"},
            {"URL",
                hasDifferingExternalUrls(group) ? "--web.external-url=${" + variablePrefixOf(group) + "URL}"
                    : url.empty()               ? "--web.external-url=" + defaultExternalUrl(group, "${ADDRESS}")
                                                : quotedForCompose("--web.external-url=" + url)},
            {"VERSION", group.release.imageTag()}});
}

std::string describeMachineLayout(const ExportPlan& plan)
{
    if (needsProfile(plan.prometheus, plan) || needsProfile(plan.alertmanager, plan))
        return describeServerCounts(plan) + " on " + std::to_string(plan.machineAddresses.size()) + " machines";
    const std::string perMachine = plan.prometheus.empty() ? "One Alertmanager"
        : plan.alertmanager.empty()                        ? "One Prometheus"
                                                           : "One Prometheus and one Alertmanager";
    return perMachine + " on each of " +
        (plan.machineAddresses.size() == 2 ? "two" : std::to_string(plan.machineAddresses.size())) + " machines";
}

} // namespace

void writeComposeTwoMachines(const ExportPlan& plan, ExportResult& out)
{
    std::string text = fillPlaceholders(multiMachineHeaderTemplate,
        {{"WHO", describeMachineLayout(plan)}, {"PROJECT", composeProjectName(plan)},
            {"BOTH", bothOrAll(plan.machineAddresses.size())}});
    std::string volumes = "volumes:\n";
    for (const ServerGroup* group : {&plan.alertmanager, &plan.prometheus})
        if (!group->empty()) {
            text += renderMultiMachineService(*group, plan);
            volumes += "  " + programName(group->kind) + ":\n";
        }
    const bool hasIpv6 =
        std::ranges::any_of(plan.machineAddresses, [](const std::string& address) { return address.contains(':'); });
    if (hasIpv6) {
        text +=
            "# Without it, the containers cannot reach an IPv6 address.\nnetworks:\n  default: {enable_ipv6: true}\n\n";
        out.runbook.prerequisites.emplace_back("For IPv6: Docker 27 and Compose 2.24, or later.");
    }
    addGeneratedFile(out, "compose.yaml", text + volumes);
    for (std::size_t i = 0; i < plan.machineAddresses.size(); ++i)
        addGeneratedFile(out, plan.machineNames[i] + ".env", renderEnvFile(plan, i));
    addScript(out, "compose.sh",
        fillPlaceholders(composeScriptTemplate, {{"FILES", joined(plan.machineNames, ".env ") + ".env"}}));
    addConfigFiles(plan, out);

    Runbook& runbook = out.runbook;
    const std::vector<std::string>& all = plan.machineNames;
    ContainerCommands commands = composeCommands("./compose.sh");
    commands.serversOnThisMachine = [&](const ServerGroup& group) {
        const std::string service = programName(group.kind);
        return needsProfile(group, plan) ? "$(./compose.sh config --services | grep -x " + service + " || true)"
                                         : service;
    };
    addContainerSteps(plan, out, commands);
    runbook.installation.push_back({formatNonlocalBindCommand(hasIpv6, "/etc/sysctl.d/60-monitoring.conf"),
        "Let Docker publish the ports before the machine has its address. Otherwise the containers can stay down after "
        "a boot.",
        {}, all});
    runbook.installation.push_back({"./compose.sh up --detach",
        "Start the containers. Always use this script in place of `docker compose`: it finds out which machine this "
        "is.",
        {}, all});
    addVerificationSteps(plan, out,
        {.execPrefix = "./compose.sh exec @PROGRAM@ ",
            .setLastServerRunning = [](const ServerGroup& group, bool isRunning) {
                return (isRunning ? "./compose.sh start " : "./compose.sh stop ") + programName(group.kind);
            }});
    runbook.advice = "Docker's published ports bypass ufw and the chain `INPUT`. Limit who can reach them in the chain "
                     "`DOCKER-USER`, or with a firewall in front of the machines.\n";
    runbook.prerequisites.emplace_back(
        "On each machine: a copy of this folder, the command `ip`, Docker with Compose 2 or later, and no "
        "other Compose project of the same name.");
    if (plan.prometheus.web.hasTls || plan.alertmanager.web.hasTls)
        runbook.prerequisites.emplace_back(
            "A `server_name` in the `tls_config` for amtool and promtool, which connect to 127.0.0.1.");
    runbook.removal.push_back({"./compose.sh down", "Remove the containers. The volumes stay.", {}, all});
}

} // namespace halab::exports
