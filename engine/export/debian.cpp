// The export target for Debian packages and systemd: one folder per machine, to be copied to its /etc.

#include "export/writers.h"

namespace halab::deploy {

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
    const bool isPrometheus = group.kind == ServerKind::Prometheus;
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
        : text + "\n# Where this machine stands. Only HA Lab reads it.\n" + zoneVariable + "=" + zone + "\n";
}

std::string renderUnitOverride(const ExportPlan& plan, const ServerGroup& group)
{
    const bool isPrometheus = group.kind == ServerKind::Prometheus;
    std::string out(isPrometheus ? prometheusUnitOverride : alertmanagerUnitOverride);
    if (const ServerGroup& other = isPrometheus ? plan.alertmanager : plan.prometheus; !other.secretFiles.empty())
        out += "# Both programs run as the same user. This hides the secrets of the other one.\nInaccessiblePaths=-" +
            plan.platform.secretsFolderOf(other.kind) + "\n";
    return out + formatResourceLines(group, {"MemoryMax=@SIZE@\n", "MemoryLow=@SIZE@\n", "CPUQuota=@PERCENT@%\n"});
}

} // namespace

void writeDebian(const ExportPlan& plan, ExportResult& out)
{
    addGeneratedFile(out, "hosts", renderHostsFile(plan));
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
        const bool isPrometheus = group->kind == ServerKind::Prometheus;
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
    const ServerGroup& alertmanagers = plan.alertmanager;
    const std::string packages = plan.prometheus.empty() ? "prometheus-alertmanager"
        : alertmanagers.empty()                          ? "prometheus"
                                                         : "prometheus prometheus-alertmanager";
    const std::string both = bothOrAll(plan.machineAddresses.size());
    const auto isOnSomeMachinesOnly = [&](const ServerGroup& group) {
        return !group.empty() && group.size() < plan.machineAddresses.size();
    };
    out.verificationSteps.push_back({"apt install " + packages,
        "Run all of these commands as root. Run this one on " + both + " machines." +
            (isOnSomeMachinesOnly(plan.prometheus) && isOnSomeMachinesOnly(alertmanagers)
                    ? " Here and below, leave out the program that a machine's folder has no files for."
                    : "")});
    out.verificationSteps.push_back(
        {"cat hosts >> /etc/hosts", "Now the servers find each other by name. Run this on " + both + " machines."});
    out.verificationSteps.push_back({"cp -r --backup=numbered " + plan.machineNames.front() + "/etc/. /etc/",
        "Installs the files, and keeps a backup of those that it replaces." +
            (plan.machineAddresses.size() == 1 ? "" : " " + otherMachinesHint(plan, {}))});
    if (!plan.prometheus.empty())
        out.verificationSteps.push_back({"promtool check config /etc/prometheus/prometheus.yml", "You see SUCCESS."});
    if (!alertmanagers.empty())
        out.verificationSteps.push_back({"amtool check-config /etc/prometheus/alertmanager.yml", "You see SUCCESS."});
    out.verificationSteps.push_back({"systemctl daemon-reload && systemctl restart " + packages,
        "The servers start with these files. Finish one machine before you restart the next."});
    out.verificationSteps.push_back(
        {"timedatectl show --property NTPSynchronized", "You see yes if the clock is synchronised."});
    if (alertmanagers.size() > 1) {
        const std::string names = hasSequentialNames(alertmanagers) ? "alertmanager-$n" : "$n";
        out.verificationSteps.push_back(
            {amtoolCommand(plan, alertmanagers.members.front().name) + "cluster show -o extended",
                "You see the status ready, and " + std::to_string(alertmanagers.size()) + " addresses.",
                ExportPromise::ClusterForms});
        out.verificationSteps.push_back({"for n in " +
                (hasSequentialNames(alertmanagers) ? numberSequence(alertmanagers.size())
                                                   : joinMemberNames(alertmanagers)) +
                "; do " + amtoolCommand(plan, names) + testAlertArguments(plan) + "; done",
            "Sends a test alert to " + bothOrAll(alertmanagers.size()) + " Alertmanagers. You get one notification.",
            ExportPromise::TestAlert});
    }
    addOutageSteps(plan, out, "systemctl stop prometheus", "systemctl start prometheus", "Run this on one machine. ");
    out.prerequisites.emplace_back("On each machine: Debian 12 or 13, and root access. These files replace an existing "
                                   "configuration of the packages.");
    out.removal = {"systemctl disable --now " + packages, "The files and the data stay."};
    out.verificationSteps.push_back({"systemctl reload " + packages, "Reloads the files after a change."});
}

} // namespace halab::deploy
