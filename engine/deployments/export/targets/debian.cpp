// The export target for Debian packages and systemd: one folder per machine, to be copied to its /etc.

#include "base/text.h"
#include "export/targets/writers.h"

#include <algorithm>
#include <utility>

namespace halab::exports {

namespace {

constexpr std::string_view prometheusDefaultsTemplate =
    R"(# Only REPLICA and the address differ from the other @MACHINES@. systemd passes both variables to the server.
REPLICA=@NAME@

# Prometheus listens on the machine's own address. Keep it off public networks.
# expand-external-labels fills in ${REPLICA} in prometheus.yml. 2.x needs the flag. 3.x works with and without it.
ARGS="--web.listen-address=@ADDRESS@:9090 --storage.tsdb.retention.time=@RETENTION@@MORE@ --enable-feature=expand-external-labels"
)";

constexpr std::string_view alertmanagerDefaultsTemplate = R"(@WHY-PEERS@
# The other machines reach this Alertmanager at the advertised address. It must be an IP address, not a name.
ARGS="--web.listen-address=@ADDRESS@:9093@MORE@ --cluster.listen-address=@ADDRESS@:9094 --cluster.advertise-address=@ADDRESS@:9094@PEERS@"
)";

constexpr std::string_view prometheusUnitOverride = R"([Unit]
# Prometheus needs the machine's own address and a correct clock before it starts. time-sync.target waits for the clock
# only if this service is enabled: systemctl enable systemd-time-wait-sync
Wants=network-online.target time-sync.target
After=network-online.target time-sync.target

[Service]
# By default, Debian 13 restarts it after a crash, but not after an exit with an error.
Restart=always
RestartSec=5s
# A large server needs more than the package's 20 seconds to stop cleanly.
TimeoutStopSec=5min
)";

constexpr std::string_view alertmanagerUnitOverride = R"([Unit]
# Alertmanager needs the machine's own address before it starts.
Wants=network-online.target
After=network-online.target

[Service]
Restart=always
RestartSec=5s
)";

std::string renderHostsFile(const ExportPlan& plan)
{
    std::string out = "# The servers reach each other by address, so you need not add these names to /etc/hosts.\n";
    for (std::size_t i = 0; i < plan.machineAddresses.size(); ++i) {
        out += plan.machineAddresses[i];
        for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
            if (const PlannedServer* member = group->memberOnMachine(i))
                out += " " + member->name;
        out += "\n";
    }
    return out;
}

std::string withoutQuoting(std::string_view text) { return std::string(text); }

/// Returns the content of Debian's /etc/default file, which sets command-line flags, for the server at index `i` of
/// `group`.
std::string renderDefaultsFile(const ExportPlan& plan, const ServerGroup& group, std::size_t i)
{
    const bool isPrometheus = group.kind == deploy::ServerKind::Prometheus;
    const std::string address = plan.machineHost(group.members[i].machineIndex);
    const std::string& zone = plan.machinePlacements[group.members[i].machineIndex].zone;
    std::string peers;
    for (std::size_t machine = 0; group.size() > 1 && machine < plan.machineCount(); ++machine)
        if (group.memberOnMachine(machine) != nullptr)
            peers += " --cluster.peer=" + plan.machineHost(machine) + ":9094";
    std::string peersComment = group.size() == 2
        ? "# Both machines know both peers. So the last one to start finds the other.\n"
        : "# All machines know all peers. So the last one to start finds the others.\n";
    peersComment += "# Port 9094 must be open between them, for TCP and UDP.\n";
    const std::string size = group.flagValue("storage.tsdb.retention.size", ""), path = externalUrlPath(group);
    const std::string data = keptDataFlag(plan, group.members[i]);
    std::string url = customExternalUrl(group, i);
    if (url.empty() && (!path.empty() || group.web.hasTls))
        url = group.web.urlPrefix() + address + ":" + std::to_string(defaultWebPort(group.kind)) + path;
    const std::string text =
        fillPlaceholders(isPrometheus ? prometheusDefaultsTemplate : alertmanagerDefaultsTemplate,
            {{"MACHINES", plan.machineAddresses.size() == 2 ? "machine" : "machines"}, {"NAME", group.members[i].name},
                {"ADDRESS", address}, {"RETENTION", retentionTime(group)},
                {"MORE",
                    (data.empty() ? "" : " " + data) + (size.empty() ? "" : " --storage.tsdb.retention.size=" + size) +
                        formatExtraFlags(group, " @A@", withoutQuoting) +
                        (url.empty() ? "" : " --web.external-url=" + url)},
                {"WHY-PEERS", group.size() > 1 ? peersComment : ""}, {"PEERS", peers}}) +
        formatEnvironment(group, "@K@=@V@\n") +
        (group.release.source == ExportRelease::Source::Debian13
                ? "\n# These files do not suit Debian 12. Only HA Lab reads it.\n" +
                    std::string(debianReleaseVariable) + "=13\n"
                : "");
    return zone.empty()
        ? text
        : text + "\n# Where this machine stands. Only HA Lab reads it.\n" + deploy::zoneVariable + "=" + zone + "\n";
}

std::string renderUnitOverride(const ExportPlan& plan, const ServerGroup& group)
{
    const bool isPrometheus = group.kind == deploy::ServerKind::Prometheus;
    std::string out(isPrometheus ? prometheusUnitOverride : alertmanagerUnitOverride);
    if (const ServerGroup& other = isPrometheus ? plan.alertmanager : plan.prometheus; !other.secretFiles.empty())
        out += "# Both programs run as the same user. This hides the secrets of the other one.\nInaccessiblePaths=-" +
            plan.platform.secretsFolderOf(other.kind) + "\n";
    return out + formatResourceLines(group, {"MemoryMax=@SIZE@\n", "MemoryLow=@SIZE@\n", "CPUQuota=@PERCENT@%\n"});
}

std::string serviceNameOf(deploy::ServerKind kind)
{
    return kind == deploy::ServerKind::Prometheus ? "prometheus" : "prometheus-alertmanager";
}

/// Returns the file that lets a plain `amtool` reach the Alertmanager of its machine.
std::string renderAmtoolDefaults(const ExportPlan& plan, const PlannedServer& member)
{
    const ServerGroup& group = plan.alertmanager;
    return "# Tells amtool where the Alertmanager of this machine is.\nalertmanager.url: " +
        quotedForYaml(group.web.urlPrefix() + group.addressOf(member) + routePrefixOf(group)) + "\n" +
        (group.web.isProtected() ? "http.config.file: " + plan.platform.secretsFolderOf(group.kind) +
                    std::string(toolClientFileName) + "\n"
                                 : "");
}

/// Adds the steps that install, reload and remove the programs of one machine.
void addMachineSteps(const ExportPlan& plan, std::size_t index, Runbook& runbook)
{
    const std::string& machine = plan.machineNames[index];
    std::vector<std::string> names;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        if (group->memberOnMachine(index) != nullptr)
            names.push_back(serviceNameOf(group->kind));
    const std::string packages = joined(names, " ");
    const auto add = [&](std::vector<RunbookStep>& steps, std::string command, std::string first, std::string later) {
        steps.push_back({std::move(command), std::move(index == 0 ? first : later), {}, {machine}});
    };
    add(runbook.installation,
        "systemctl mask --runtime " + packages +
            "\napt update && apt install --no-install-recommends ca-certificates curl " + packages +
            "\nsystemctl unmask --runtime " + packages,
        "Install the packages. The mask keeps them from starting with Debian's example jobs, which your rules would "
        "report as down. If you scrape a node exporter here, install `prometheus-node-exporter`, too.",
        "Install the packages.");
    add(runbook.installation, "./apply.sh " + machine,
        "Install the files and secrets, and start the servers. The script checks the files first, and keeps a backup "
        "of those that it replaces. Its last lines say that each server runs with the new files.",
        "Install the files and secrets, and start the servers.");
    add(runbook.reload, "./apply.sh " + machine,
        "Make each change in this folder, for all machines, and copy it to them. The script checks the files with "
        "`promtool check config` and `amtool check-config`, and changes nothing after an error. Then it installs them "
        "and the secrets, and removes the files that you have deleted. It reloads each server, or restarts it if a "
        "flag has changed, and confirms that it runs with the new files.",
        "When that has worked, do the same here.");
    add(runbook.removal, "systemctl disable --now " + packages,
        "Stop the servers for good. The packages, the data and the changes in /etc stay.", "Do the same here.");
}

} // namespace

void writeDebian(const ExportPlan& plan, ExportResult& out)
{
    addGeneratedFile(out, "hosts", renderHostsFile(plan));
    addConfigFiles(plan, out);
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (std::size_t i = 0; i < group->size(); ++i) {
            const std::string etc = plan.machineNames[group->members[i].machineIndex] + "/etc/";
            const std::string service = serviceNameOf(group->kind);
            addGeneratedFile(out, etc + "default/" + service, renderDefaultsFile(plan, *group, i));
            addGeneratedFile(
                out, etc + "systemd/system/" + service + ".service.d/ha.conf", renderUnitOverride(plan, *group));
            if (group->kind == deploy::ServerKind::Alertmanager)
                addGeneratedFile(out, etc + "prometheus/amtool.yml", renderAmtoolDefaults(plan, group->members[i]));
        }
    addScript(out, "apply.sh", renderApplyScript(plan));
    for (std::size_t i = 0; i < plan.machineCount(); ++i)
        addMachineSteps(plan, i, out.runbook);
    const bool isDebian13 = plan.prometheus.release.source == ExportRelease::Source::Debian13;
    out.runbook.prerequisites.push_back(std::string("On each machine: Debian ") + (isDebian13 ? "13" : "12 or 13") +
        ", a root shell, and a copy of this folder. These files replace an existing configuration of the packages.");
    out.runbook.verification.push_back({"timedatectl show --property NTPSynchronized",
        "Check the clock. You see `NTPSynchronized=yes`. If not, run `apt install systemd-timesyncd`.", {},
        plan.machineNames});
    addVerificationSteps(
        plan, out, {.execPrefix = {}, .setLastServerRunning = [](const ServerGroup& group, bool isRunning) {
                        return (isRunning ? "systemctl start " : "systemctl stop ") + serviceNameOf(group.kind);
                    }});
    if (!plan.alertmanager.empty())
        out.runbook.advice =
            "Debian's Alertmanager has no web page, so the links to it in notifications show no alerts. "
            "Use `amtool` on a machine.\n";
}

} // namespace halab::exports
