// The export target for Docker Compose on several machines: one shared compose.yaml, and one .env file per machine.

#include "base/text.h"
#include "export/versions.h"
#include "export/writers.h"

#include <algorithm>

namespace halab::deploy {

namespace two_machines_detail {

constexpr std::string_view head = R"(# @WHO@. Use the same file on @BOTH@. Only .env differs.

services:
)";

constexpr std::string_view alertmanager = R"(  alertmanager:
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
    @ZONE@
    ports:
    - "${ADDRESS}:9093:9093"
    # Gossip needs both: UDP for probes, TCP for full state syncs. With only one, the Alertmanagers lose each other.
    - "${ADDRESS}:9094:9094/tcp"
    - "${ADDRESS}:9094:9094/udp"
    volumes:
    - ./@CONF@:/etc/alertmanager:ro
    - alertmanager:/alertmanager

)";

constexpr std::string_view prometheus = R"(  prometheus:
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
      REPLICA: ${REPLICA:?set it in .env}
      @ZONE@
    ports: ["${ADDRESS}:9090:9090"]
    # Resolves the names in the configuration files without DNS, which may have failed.
    extra_hosts:
    @HOSTS@
    volumes:
    - ./@CONF@:/etc/prometheus:ro
    - prometheus:/prometheus

)";

/// Returns the `extra_hosts` entries. Only the first use of each address variable checks that it is set.
std::string hosts(const Plan& plan)
{
    std::string out;
    for (std::size_t i = 0; i < plan.machines.size(); ++i) {
        const std::string variable = "MACHINE_" + std::to_string(i + 1);
        std::string address = "${" + variable + ":?set it in .env}";
        for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager}) {
            if (fleet->on(i) == nullptr)
                continue;
            out += "    - " + fleet->on(i)->name + ":" + address + "\n";
            address = "${" + variable + "}";
        }
    }
    return out;
}

std::string peers(const Plan& plan)
{
    if (plan.alertmanager.size() == 2)
        return "    - --cluster.peer=${PEER}:9094\n";
    std::string out;
    for (std::size_t i = 0; plan.alertmanager.size() > 2 && i < plan.alertmanager.size(); ++i)
        out +=
            "    - --cluster.peer=${MACHINE_" + std::to_string(plan.alertmanager.members[i].machine + 1) + "}:9094\n";
    return out;
}

/// Returns true if the group runs on only some of the machines, and so needs a Compose profile.
bool needsProfile(const Fleet& fleet, const Plan& plan)
{
    return !fleet.empty() && fleet.size() < plan.machines.size();
}

std::string profileOf(const Fleet& fleet) { return fleet.kind == Kind::Prometheus ? "prometheus" : "alertmanager"; }

std::string profiles(const Plan& plan, std::size_t machine)
{
    std::vector<std::string> here;
    for (const Fleet* fleet : {&plan.prometheus, &plan.alertmanager})
        if (needsProfile(*fleet, plan) && fleet->on(machine) != nullptr)
            here.push_back(profileOf(*fleet));
    const bool ofPrometheus = needsProfile(plan.prometheus, plan), ofOthers = needsProfile(plan.alertmanager, plan);
    if (!ofPrometheus && !ofOthers)
        return {};
    const std::string what = ofPrometheus && ofOthers
        ? "."
        : " in addition to the " + std::string(ofPrometheus ? "Alertmanager" : "Prometheus") + ". Empty: nothing else.";
    return "# What runs here" + what + "\nCOMPOSE_PROFILES=" + joined(here, ",") + "\n";
}

bool hasZones(const Plan& plan)
{
    return std::ranges::any_of(plan.designed, [](const Placement& one) { return !one.zone.empty(); });
}

std::string environment(const Plan& plan, std::size_t machine)
{
    std::string out = "# Copy this file to .env on machine " + std::to_string(machine + 1) + ".\n";
    for (std::size_t i = 0; i < plan.machines.size(); ++i)
        out += "MACHINE_" + std::to_string(i + 1) + "=" + plan.machines[i] + "\n";
    out += "ADDRESS=" + plan.machines[machine] + "\n";
    const Member *server = plan.prometheus.on(machine), *member = plan.alertmanager.on(machine);
    if (const auto& pair = plan.alertmanager.members; pair.size() == 2)
        out += "PEER=" + plan.machines[pair[member == pair.data() ? 1 : 0].machine] + "\n";
    if (!plan.prometheus.empty()) // compose.yaml requires REPLICA on every machine
        out += "REPLICA=" + (server != nullptr ? server->name : "none") + "\n";
    if (!plan.alertmanager.areFilesShared() && member != nullptr)
        out += "MEMBER=" + member->name + "\n";
    if (hasZones(plan))
        out += std::string(zoneVariable) + "=" + plan.designed[machine].zone + "\n";
    return out + profiles(plan, machine);
}

std::string service(const Fleet& fleet, const Plan& plan)
{
    const bool isPrometheus = fleet.kind == Kind::Prometheus;
    const std::string size = fleet.argument("storage.tsdb.retention.size", ""), url = commonUrl(fleet);
    const std::string profile = !needsProfile(fleet, plan)
        ? ""
        : "    # Runs only on machines whose .env names this profile.\n    profiles: [" + profileOf(fleet) + "]\n";
    const std::string zone = fillBlanks("      @Z@: ${@Z@}\n", {{"Z", zoneVariable}});
    return fillBlanks(isPrometheus ? prometheus : alertmanager,
        {{"ZONE",
             !hasZones(plan)    ? ""
                 : isPrometheus ? zone
                                : "    environment:\n" + zone},
            {"HOSTS", hosts(plan)}, {"PEERS", peers(plan)}, {"PROFILE", profile},
            {"MORE", otherArguments(fleet, "    - @A@\n", quotedForCompose)},
            {"CONF",
                fleet.areFilesShared() ? "conf"
                    : isPrometheus     ? "conf/${REPLICA}"
                                       : "conf/${MEMBER}"},
            {"RETENTION", retentionTime(fleet)},
            {"SIZE", size.empty() ? "" : "    - --storage.tsdb.retention.size=" + size + "\n"},
            {"URL",
                url.empty()
                    ? "--web.external-url=http://${ADDRESS}:" + std::to_string(webPort(fleet.kind)) + webPath(fleet)
                    : quotedForCompose("--web.external-url=" + url)},
            {"VERSION", std::string(isPrometheus ? versions::prometheus : versions::alertmanager)}});
}

std::string whoIsThere(const Plan& plan)
{
    if (needsProfile(plan.prometheus, plan) || needsProfile(plan.alertmanager, plan))
        return serversInWords(plan) + " on " + std::to_string(plan.machines.size()) + " machines";
    const std::string one = plan.prometheus.empty() ? "One Alertmanager"
        : plan.alertmanager.empty()                 ? "One Prometheus"
                                                    : "One Prometheus and one Alertmanager";
    return one + " on each of " + (plan.machines.size() == 2 ? "two" : std::to_string(plan.machines.size())) +
        " machines";
}

} // namespace two_machines_detail

void writeComposeTwoMachines(const Plan& plan, Export& out)
{
    namespace detail = two_machines_detail;
    std::string text =
        fillBlanks(detail::head, {{"WHO", detail::whoIsThere(plan)}, {"BOTH", bothOrAll(plan.machines.size())}});
    std::string volumes = "volumes:\n";
    for (const Fleet* fleet : {&plan.alertmanager, &plan.prometheus})
        if (!fleet->empty()) {
            text += detail::service(*fleet, plan);
            volumes += fleet->kind == Kind::Prometheus ? "  prometheus:\n" : "  alertmanager:\n";
        }
    addNew(out, "compose.yaml", text + volumes);
    for (std::size_t i = 0; i < plan.machines.size(); ++i)
        addNew(out, "machine-" + std::to_string(i + 1) + ".env", detail::environment(plan, i));
    addConfiguration(plan, out);
    tellOwnUrls(plan, out);

    const std::string teller = "docker compose exec alertmanager amtool --alertmanager.url=http://127.0.0.1:9093" +
        servedPath(plan.alertmanager) + " ";
    const std::string both = bothOrAll(plan.machines.size());
    const std::string others = onOtherMachines(plan, ".env");
    out.proofs.push_back({"cp machine-1.env .env",
        "First write your own addresses into the .env files." + (others.empty() ? "" : " " + others)});
    out.proofs.push_back({"docker compose up --detach", "Starts the containers. Run this on " + both + " machines."});
    if (plan.alertmanager.size() > 1)
        out.proofs.push_back({teller + "cluster show -o extended",
            "You see the status ready, and " + std::to_string(plan.alertmanager.size()) + " addresses.",
            Promise::Cluster});
    if (!plan.alertmanager.empty())
        out.proofs.push_back({teller + tryItCommand(plan),
            "Sends a test alert. Run this on " + both + " machines at once. You get one notification.",
            Promise::TestAlert});
    if (!plan.stopAlert.empty())
        out.proofs.push_back({"docker compose stop prometheus",
            "Run this on one machine. You get one notification for " + plan.stopAlert + ".", Promise::PrometheusStops});
    out.proofs.push_back({"docker compose kill --signal HUP",
        "Reloads the files in conf/ after a change. Run this on " + both + " machines."});
}

} // namespace halab::deploy
