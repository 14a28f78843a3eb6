// The export target for Debian packages and systemd: one folder per machine, to be copied to its /etc.

#include "export/writers.h"

namespace halab::deploy {

namespace debian_detail {

constexpr std::string_view prometheus =
    R"(# Only REPLICA and the address differ from the other @MACHINES@. systemd passes both variables to the server.
REPLICA=@NAME@

# Prometheus listens on the machine's own address. It has no password, so keep it off public networks.
# expand-external-labels fills in ${REPLICA} in prometheus.yml. 2.x needs the flag. 3.x works with and without it.
ARGS="--web.listen-address=@ADDRESS@:9090 --storage.tsdb.retention.time=@RETENTION@@MORE@ --enable-feature=expand-external-labels"
)";

constexpr std::string_view alertmanager = R"(@WHY-PEERS@
# The other machines reach this Alertmanager at the advertised address. It must be an IP address, not a name.
ARGS="--web.listen-address=@ADDRESS@:9093@MORE@ --cluster.listen-address=@ADDRESS@:9094 --cluster.advertise-address=@ADDRESS@:9094@PEERS@"
)";

constexpr std::string_view prometheusUnit = R"([Unit]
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

constexpr std::string_view alertmanagerUnit = R"([Unit]
# Alertmanager needs the machine's own address before it starts.
Wants=network-online.target
After=network-online.target

[Service]
Restart=always
RestartSec=5s
)";

std::string hosts(const Plan& plan)
{
    std::string out = "# Add these lines to /etc/hosts on " + bothOrAll(plan.machines.size()) +
        " machines. Then monitoring still works when DNS fails.\n";
    for (std::size_t i = 0; i < plan.machines.size(); ++i) {
        out += plan.machines[i];
        for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager})
            if (const Member* member = fleet->on(i))
                out += " " + member->name;
        out += "\n";
    }
    return out;
}

std::string asItIs(std::string_view text) { return std::string(text); }

/// Returns the /etc/default file for member `i` of the group.
std::string defaults(const Plan& plan, const Fleet& fleet, std::size_t i)
{
    const bool isPrometheus = fleet.kind == Kind::Prometheus;
    const std::string &address = plan.machines[fleet.members[i].machine],
                      &zone = plan.designed[fleet.members[i].machine].zone;
    std::string peers;
    for (std::size_t k = 0; fleet.size() > 1 && k < fleet.size(); ++k)
        peers += " --cluster.peer=" + plan.machines[fleet.members[k].machine] + ":9094";
    std::string whyPeers = fleet.size() == 2
        ? "# Both machines know both peers. So the last one to start finds the other.\n"
        : "# All machines know all peers. So the last one to start finds the others.\n";
    whyPeers += "# Port 9094 must be open between them, for TCP and UDP.\n";
    const std::string size = fleet.argument("storage.tsdb.retention.size", ""), path = webPath(fleet);
    std::string url = ownUrl(fleet, i);
    if (url.empty() && !path.empty())
        url = "http://" + address + ":" + std::to_string(webPort(fleet.kind)) + path;
    const std::string text = fillBlanks(isPrometheus ? prometheus : alertmanager,
        {{"MACHINES", plan.machines.size() == 2 ? "machine" : "machines"}, {"NAME", fleet.members[i].name},
            {"ADDRESS", address}, {"RETENTION", retentionTime(fleet)},
            {"MORE",
                (size.empty() ? "" : " --storage.tsdb.retention.size=" + size) + otherArguments(fleet, " @A@", asItIs) +
                    (url.empty() ? "" : " --web.external-url=" + url)},
            {"WHY-PEERS", fleet.size() > 1 ? whyPeers : ""}, {"PEERS", peers}});
    return zone.empty()
        ? text
        : text + "\n# Where this machine stands. Only HA Lab reads it.\n" + zoneVariable + "=" + zone + "\n";
}

} // namespace debian_detail

void writeDebian(const Plan& plan, Export& out)
{
    namespace detail = debian_detail;
    addNew(out, "hosts", detail::hosts(plan));
    for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager}) {
        const bool isPrometheus = fleet->kind == Kind::Prometheus;
        const std::string service = isPrometheus ? "prometheus" : "prometheus-alertmanager";
        for (std::size_t i = 0; i < fleet->size(); ++i) {
            const std::string etc = "machine-" + std::to_string(fleet->members[i].machine + 1) + "/etc/";
            const std::string unit = etc + "systemd/system/" + service;
            for (WrittenFile file : fleet->filesOf(i)) {
                file.path = etc + "prometheus/" + file.path;
                if (out.file(file.path) == nullptr)
                    out.files.push_back(std::move(file));
            }
            addNew(out, std::string(etc).append("default/").append(service), detail::defaults(plan, *fleet, i));
            addNew(out, unit + ".service.d/ha.conf", isPrometheus ? detail::prometheusUnit : detail::alertmanagerUnit);
        }
    }
    const Fleet& tellers = plan.alertmanager;
    const std::string packages = plan.prometheus.empty() ? "prometheus-alertmanager"
        : tellers.empty()                                ? "prometheus"
                                                         : "prometheus prometheus-alertmanager";
    const std::string both = bothOrAll(plan.machines.size());
    const auto isMissing = [&](const Fleet& fleet) { return !fleet.empty() && fleet.size() < plan.machines.size(); };
    out.proofs.push_back({"apt install " + packages,
        "Run all of these commands as root. Run this one on " + both + " machines." +
            (isMissing(plan.prometheus) && isMissing(tellers)
                    ? " Here and below, leave out the program that a machine's folder has no files for."
                    : "")});
    out.proofs.push_back(
        {"cat hosts >> /etc/hosts", "Now the servers find each other by name. Run this on " + both + " machines."});
    out.proofs.push_back({"cp -r machine-1/etc/. /etc/",
        "Installs the files." + (plan.machines.size() == 1 ? "" : " " + onOtherMachines(plan, {}))});
    if (!plan.prometheus.empty())
        out.proofs.push_back({"promtool check config /etc/prometheus/prometheus.yml", "You see SUCCESS."});
    if (!tellers.empty())
        out.proofs.push_back({"amtool check-config /etc/prometheus/alertmanager.yml", "You see SUCCESS."});
    out.proofs.push_back(
        {"systemctl daemon-reload && systemctl restart " + packages, "The servers start with these files."});
    out.proofs.push_back({"timedatectl show --property NTPSynchronized", "You see yes if the clock is synchronised."});
    if (tellers.size() > 1) {
        const std::string path = servedPath(tellers);
        const std::string names = areNumbered(tellers) ? "alertmanager-$n" : "$n";
        out.proofs.push_back({"amtool --alertmanager.url=http://" + tellers.members.front().name + ":9093" + path +
                " cluster show -o extended",
            "You see the status ready, and " + std::to_string(tellers.size()) + " addresses.", Promise::Cluster});
        out.proofs.push_back({"for n in " + (areNumbered(tellers) ? numbersTo(tellers.size()) : namesOf(tellers)) +
                "; do amtool --alertmanager.url=http://" + names + ":9093" + path + " " + tryItCommand(plan) + "; done",
            "Sends a test alert to " + bothOrAll(tellers.size()) + " Alertmanagers. You get one notification.",
            Promise::TestAlert});
    }
    if (!plan.stopAlert.empty())
        out.proofs.push_back({"systemctl stop prometheus",
            "Run this on one machine. You get one notification for " + plan.stopAlert + ".", Promise::PrometheusStops});
    out.proofs.push_back({"systemctl reload " + packages, "Reloads the files after a change."});
}

} // namespace halab::deploy
