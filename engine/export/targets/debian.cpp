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
    std::string out = "# Add these lines to /etc/hosts on " + bothOrAll(plan.machineAddresses.size()) +
        " machines. Then monitoring still works when DNS fails.\n";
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
    for (std::size_t k = 0; group.size() > 1 && k < group.size(); ++k)
        peers += " --cluster.peer=" + plan.machineHost(group.members[k].machineIndex) + ":9094";
    std::string peersComment = group.size() == 2
        ? "# Both machines know both peers. So the last one to start finds the other.\n"
        : "# All machines know all peers. So the last one to start finds the others.\n";
    peersComment += "# Port 9094 must be open between them, for TCP and UDP.\n";
    const std::string size = group.flagValue("storage.tsdb.retention.size", ""), path = externalUrlPath(group);
    std::string url = customExternalUrl(group, i);
    if (url.empty() && (!path.empty() || group.web.hasTls))
        url = group.web.urlPrefix() + address + ":" + std::to_string(defaultWebPort(group.kind)) + path;
    const std::string text =
        fillPlaceholders(isPrometheus ? prometheusDefaultsTemplate : alertmanagerDefaultsTemplate,
            {{"MACHINES", plan.machineAddresses.size() == 2 ? "machine" : "machines"}, {"NAME", group.members[i].name},
                {"ADDRESS", address}, {"RETENTION", retentionTime(group)},
                {"MORE",
                    (size.empty() ? "" : " --storage.tsdb.retention.size=" + size) +
                        formatExtraFlags(group, " @A@", withoutQuoting) +
                        (url.empty() ? "" : " --web.external-url=" + url)},
                {"WHY-PEERS", group.size() > 1 ? peersComment : ""}, {"PEERS", peers}}) +
        formatEnvironment(group, "@K@=@V@\n");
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

/// Adds the steps that copy a program's secret files to their place on `machine`.
void addSecretSteps(const ExportPlan& plan, const ServerGroup& group, const PlannedServer& member, Runbook& runbook)
{
    if (group.secretFiles.empty())
        return;
    const std::string program = programName(group.kind), place = plan.platform.secretsFolderOf(group.kind);
    const std::string folder =
        std::string(exportSecretsFolder) + (group.areFilesShared() ? program : member.name) + "/";
    const std::vector machine{plan.machineNames[member.machineIndex]};
    if (std::ranges::any_of(
            plan.missingValues, [&](const MissingValue& value) { return value.name.starts_with(folder); }))
        runbook.installation.push_back(
            {"install -D --owner=prometheus --mode=400 --target-directory=" + place + " " + folder + "*",
                "Installs the secret files, which only the server may read.", {}, machine});
    for (const GivenSecret& secret : plan.givenSecrets)
        if (group.kind == deploy::ServerKind::Alertmanager && secret.path.starts_with(folder))
            runbook.installation.push_back(
                {fillPlaceholders("chgrp prometheus @F@ && chmod 640 @F@ && URL=$(cat " + secret.path +
                         ") perl -pi -e 's|" + secret.reference + "|$ENV{URL}|' @F@",
                     {{"F", "/etc/prometheus/alertmanager.yml"}}),
                    "Writes the secret URL into the installed alertmanager.yml, on Debian 12 and 13. To change it "
                    "later, edit it there.",
                    {}, machine});
}

/// Adds the steps that install, reload and remove the programs of one machine.
void addMachineSteps(const ExportPlan& plan, std::size_t index, Runbook& runbook)
{
    const std::vector machine{plan.machineNames[index]};
    std::vector<std::string> names, checks;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        if (const bool isPrometheus = group->kind == deploy::ServerKind::Prometheus;
            group->memberOnMachine(index) != nullptr) {
            names.emplace_back(isPrometheus ? "prometheus" : "prometheus-alertmanager");
            checks.emplace_back(isPrometheus ? "promtool check config /etc/prometheus/prometheus.yml"
                                             : "amtool check-config /etc/prometheus/alertmanager.yml");
        }
    const std::string packages = joined(names, " "), check = joined(checks, " && ");
    const auto install = [&](std::string command, std::string description) {
        runbook.installation.push_back({std::move(command), std::move(description), {}, machine});
    };
    install("apt update && apt install " + packages, "Installs the packages.");
    install("cat hosts >> /etc/hosts", "Lets the servers find each other by name.");
    install("cp -r --backup=numbered " + machine.front() + "/etc/. /etc/",
        "Installs the files, and keeps a backup of those that it replaces.");
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        if (const PlannedServer* member = group->memberOnMachine(index))
            addSecretSteps(plan, *group, *member, runbook);
    install(check, "You see SUCCESS for each file.");
    install("systemctl daemon-reload && systemctl restart " + packages, "Starts the servers with these files.");
    const auto addFor = [&](std::vector<RunbookStep>& steps, const std::string& command, std::string description) {
        if (const auto same = std::ranges::find(steps, command, &RunbookStep::command); same != steps.end())
            same->machines.push_back(machine.front());
        else
            steps.push_back({command, std::move(description), {}, machine});
    };
    addFor(runbook.reload, check + " && systemctl reload " + packages,
        "First make the same change in /etc/prometheus on each machine. This checks the files, and reloads them.");
    addFor(runbook.removal, "systemctl disable --now " + packages,
        "Stops the servers for good. The packages, the data and the changes in /etc stay.");
}

} // namespace

void writeDebian(const ExportPlan& plan, ExportResult& out)
{
    addGeneratedFile(out, "hosts", renderHostsFile(plan));
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
        const bool isPrometheus = group->kind == deploy::ServerKind::Prometheus;
        const std::string service = isPrometheus ? "prometheus" : "prometheus-alertmanager";
        for (std::size_t i = 0; i < group->size(); ++i) {
            const std::string etc = plan.machineNames[group->members[i].machineIndex] + "/etc/";
            const std::string unit = etc + "systemd/system/" + service;
            for (ExportedFile file : group->filesOf(i)) {
                file.path = etc + "prometheus/" + file.path;
                if (out.file(file.path) == nullptr)
                    out.files.push_back(std::move(file));
            }
            addGeneratedFile(
                out, std::string(etc).append("default/").append(service), renderDefaultsFile(plan, *group, i));
            addGeneratedFile(out, unit + ".service.d/ha.conf", renderUnitOverride(plan, *group));
        }
    }
    for (std::size_t i = 0; i < plan.machineCount(); ++i)
        addMachineSteps(plan, i, out.runbook);
    out.runbook.prerequisites.emplace_back("On each machine: Debian 12 or 13, a root shell, and a copy of this folder. "
                                           "These files replace an existing configuration of the packages.");
    auto& steps = out.runbook.verification;
    steps.push_back({"timedatectl show --property NTPSynchronized",
        "You see NTPSynchronized=yes. If not, install a time service: apt install systemd-timesyncd", {},
        plan.machineNames});
    addVerificationSteps(plan, out, {.execPrefix = {}});
    for (RunbookStep& step : steps) // each tool comes with its server's package
        if (step.promise)
            step.machines = {
                machinesOf(plan, step.promise == ExportPromise::AllServersScraped ? plan.prometheus : plan.alertmanager)
                    .front()};
    addOutageSteps(plan, out, "systemctl stop prometheus", "systemctl start prometheus", true);
}

} // namespace halab::exports
