// The export target for Docker Compose on one machine.

#include "export/versions.h"
#include "export/writers.h"

namespace halab::deploy {

namespace compose_detail {

constexpr std::string_view head =
    R"(# @WHO@ on one machine. This is fine for a test.
# To survive the failure of a machine, run one of each on two machines (see README.md).

services:
)";

constexpr std::string_view alertmanager = R"(  @NAME@:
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
    @WHY-PORTS@
    ports: ["127.0.0.1:@PORT@:9093"]
    volumes:
    @WHY-FOLDER@
    - ./@CONF@:/etc/alertmanager:ro
    @WHY-VOLUME@
    - @NAME@:/alertmanager

)";

constexpr std::string_view prometheus = R"(  @NAME@:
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
    ports: ["127.0.0.1:@PORT@:9090"]
    volumes:
    - ./@CONF@:/etc/prometheus:ro
    @WHY-VOLUME@
    - @NAME@:/prometheus

)";

constexpr std::string_view receiver =
    R"(  # Stands in for your pager. To see the notifications: docker compose logs --follow @NAME@
  @NAME@:
    image: busybox:@VERSION@
    command: httpd -f -p 8080 -h /www
    volumes: ["./webhook:/www:ro"]

)";

/// Returns `text` as a YAML comment for the first server of a kind, and an empty string for the others.
std::string comment(std::size_t member, std::string_view text)
{
    return member == 0 ? "    # " + std::string(text) + "\n" : "";
}

std::string service(const Plan& plan, const Fleet& fleet, std::size_t i)
{
    const bool isPrometheus = fleet.kind == Kind::Prometheus;
    std::string peers;
    for (const Member& peer : fleet.members)
        peers += "    - --cluster.peer=" + peer.name + ":9094\n";
    if (fleet.size() == 1)
        peers.clear();
    const std::string size = fleet.argument("storage.tsdb.retention.size", "");
    const std::string port = std::to_string(localPort(plan, fleet, i)), url = ownUrl(fleet, i);
    return fillBlanks(isPrometheus ? prometheus : alertmanager,
        {{"WHY-STOP",
             comment(i,
                 isPrometheus ? "A large server needs time to stop cleanly. If it is killed, its next start is slow."
                              : "A clean stop saves the silences and tells the other Alertmanagers.")},
            {"PEERS",
                (i == 0 && fleet.size() > 1
                        ? comment(0,
                              fleet.size() == 2
                                  ? "Both Alertmanagers know both peers. So the last one to start finds the other."
                                  : "All Alertmanagers know all peers. So the last one to start finds the others.")
                        : "") +
                    peers},
            {"WHY-PORTS",
                comment(i, "Only the web port is published. Gossip (9094, TCP and UDP) stays inside the network.")},
            {"WHY-FOLDER",
                comment(i,
                    "Mount the folder, not the file. If an editor replaces the file, the container would keep the old "
                    "one.")},
            {"WHY-VOLUME",
                comment(i,
                    isPrometheus ? "Each server needs its own volume. Two servers would destroy each other's data."
                                 : "Each Alertmanager needs its own volume, for silences and the notification log.")},
            {"WHY-REPLICA",
                i == 0 ? "      # Becomes the label that tells " + std::string(fleet.size() == 2 ? "the two" : "them") +
                        " apart. Everything else is the same.\n"
                       : ""},
            {"RETENTION", retentionTime(fleet)},
            {"SIZE", size.empty() ? "" : "    - --storage.tsdb.retention.size=" + size + "\n"},
            {"MORE", otherArguments(fleet, "    - @A@\n", quotedForCompose)}, {"CONF", configurationOf(fleet, i)},
            {"URL",
                quotedForCompose(
                    "--web.external-url=" + (url.empty() ? "http://127.0.0.1:" + port + webPath(fleet) : url))},
            {"PORT", port}, {"VERSION", std::string(isPrometheus ? versions::prometheus : versions::alertmanager)},
            {"NAME", fleet.members[i].name}});
}

} // namespace compose_detail

void writeCompose(const Plan& plan, Export& out)
{
    namespace detail = compose_detail;
    std::string text = fillBlanks(detail::head, {{"WHO", serversInWords(plan)}});
    std::string volumes = "volumes:\n";
    for (const Fleet* fleet : {&plan.alertmanager, &plan.prometheus})
        for (std::size_t i = 0; i < fleet->size(); ++i) {
            text += detail::service(plan, *fleet, i);
            volumes += "  " + fleet->members[i].name + ":\n";
        }
    if (namesReceiver(plan))
        text += fillBlanks(detail::receiver, {{"NAME", plan.receiver}, {"VERSION", std::string(versions::busybox)}});
    addNew(out, "compose.yaml", text + volumes);
    addConfiguration(plan, out);
    addReceiver(plan, out);

    const std::string servers = namesOfAll(plan);
    addProofs(plan, out,
        {.up = "docker compose up --detach",
            .run = "docker compose exec @NAME@ ",
            .logs = namesReceiver(plan) ? "docker compose logs --follow " + plan.receiver + " &" : "",
            .stop = "docker compose stop @NAME@",
            .start = "docker compose start @NAME@",
            .reload = "docker compose kill --signal HUP " + servers});
}

} // namespace halab::deploy
