// The export target for plain Docker: a script with the workshop's `docker run` commands.

#include "export/versions.h"
#include "export/writers.h"

namespace halab::deploy {

namespace docker_detail {

constexpr std::string_view head = R"sh(#!/bin/sh
# @WHO@ on one machine. This is fine for a test.
# To survive the failure of a machine, run one of each on two machines (see README.md).
set -eu
cd "$(dirname "$0")"
@VERSIONS@

docker network create prometheus

)sh";

constexpr std::string_view alertmanagers = R"sh(@FOR@; do
  # Each Alertmanager needs its own volume, for silences and the notification log.
  @WHY-PEERS@
  # Mount the folder, not the file. If an editor replaces the file, the container would keep the old one.
  docker run --detach --name "@NAME@" --hostname "@NAME@" --network prometheus \
    --restart unless-stopped --stop-timeout 60 \
    --publish "127.0.0.1:@PORT@:9093" \
    --volume "@NAME@:/alertmanager" \
    --volume "$PWD/@CONF@:/etc/alertmanager:ro" \
    "$ALERTMANAGER" \
    --config.file=/etc/alertmanager/alertmanager.yml \
    --storage.path=/alertmanager \
    @MORE@
    --web.external-url=@URL@@PEERS@
  @NEXT@
done

)sh";

constexpr std::string_view prometheis = R"sh(@FOR@; do
  # Each server needs its own volume. Two servers would destroy each other's data.
  # REPLICA becomes the label that tells @THEM@ apart. Everything else is the same.
  docker run --detach --name "@NAME@" --hostname "@NAME@" --network prometheus \
    --restart unless-stopped --stop-timeout 300 \
    --publish "127.0.0.1:@PORT@:9090" \
    --volume "@NAME@:/prometheus" \
    --volume "$PWD/@CONF@:/etc/prometheus:ro" \
    --env "REPLICA=@NAME@" \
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

constexpr std::string_view receiver =
    R"sh(# Stands in for your pager. To see the notifications: docker logs --follow @NAME@
docker run --detach --name @NAME@ --network prometheus --volume "$PWD/webhook:/www:ro" \
  busybox:@VERSION@ httpd -f -p 8080 -h /www
)sh";

std::string loop(const Plan& plan, const Fleet& fleet)
{
    const bool isPrometheus = fleet.kind == Kind::Prometheus;
    const bool isCounted = areNumbered(fleet);
    const std::size_t first = localPort(plan, fleet, 0);
    const std::string name = !isCounted ? "$name" : isPrometheus ? "prometheus-$n" : "alertmanager-$n";
    const std::string port = isCounted ? "$((" + std::to_string(first - 1) + " + n))" : "$port";
    const std::string url = commonUrl(fleet);
    std::string peers;
    for (const Member& peer : fleet.members)
        if (fleet.size() > 1)
            peers += " \\\n    --cluster.peer=" + peer.name + ":9094";
    const std::string whyPeers = fleet.size() == 2
        ? "  # Both Alertmanagers know both peers. So the last one to start finds the other.\n"
          "  # Gossip (9094, TCP and UDP) stays inside the network.\n"
        : "  # All Alertmanagers know all peers. So the last one to start finds the others.\n"
          "  # Gossip (9094, TCP and UDP) stays inside the network.\n";
    const std::string size = fleet.argument("storage.tsdb.retention.size", "");
    return fillBlanks(isPrometheus ? prometheis : alertmanagers,
        {{"FOR",
             isCounted ? "for n in " + numbersTo(fleet.size())
                       : "port=" + std::to_string(first) + "\nfor name in " + namesOf(fleet)},
            {"WHY-PEERS", fleet.size() > 1 ? whyPeers : ""}, {"PEERS", peers},
            {"URL", url.empty() ? "\"http://127.0.0.1:" + port + webPath(fleet) + "\"" : quotedForShell(url)},
            {"PORT", port}, {"NEXT", isCounted ? "" : "  port=$((port + 1))\n"},
            {"THEM", fleet.size() == 2 ? "the two" : "them"},
            {"CONF", fleet.areFilesShared() ? "conf" : "conf/" + name},
            {"MORE", otherArguments(fleet, "    @A@ \\\n", quotedForShell)},
            {"SIZE", size.empty() ? "" : "    --storage.tsdb.retention.size=" + quotedForShell(size) + " \\\n"},
            {"RETENTION", quotedForShell(retentionTime(fleet))}, {"NAME", name}});
}

} // namespace docker_detail

void writeDocker(const Plan& plan, Export& out)
{
    namespace detail = docker_detail;
    std::string images;
    if (!plan.prometheus.empty())
        images += "PROMETHEUS=prom/prometheus:" + std::string(versions::prometheus) + "\n";
    if (!plan.alertmanager.empty())
        images += "ALERTMANAGER=prom/alertmanager:" + std::string(versions::alertmanager) + "\n";
    std::string text = fillBlanks(detail::head, {{"WHO", serversInWords(plan)}, {"VERSIONS", images}});
    for (const Fleet* fleet : {&plan.alertmanager, &plan.prometheus})
        if (!fleet->empty())
            text += detail::loop(plan, *fleet);
    const std::string receiver = namesReceiver(plan) ? " " + plan.receiver : "";
    if (!receiver.empty())
        text += fillBlanks(detail::receiver, {{"NAME", plan.receiver}, {"VERSION", std::string(versions::busybox)}});
    addNew(out, "start.sh", text, true);
    addConfiguration(plan, out);
    addReceiver(plan, out);
    tellOwnUrls(plan, out);
    const std::string servers = namesOfAll(plan);
    addProofs(plan, out,
        {.up = "./start.sh",
            .run = "docker exec @NAME@ ",
            .logs = receiver.empty() ? "" : "docker logs --follow" + receiver + " &",
            .stop = "docker stop @NAME@",
            .start = "docker start @NAME@",
            .reload = "docker kill --signal HUP " + servers});
    out.proofs.push_back(
        {"docker rm --force " + servers + receiver + " && docker network rm prometheus && docker volume rm " + servers,
            "Removes everything, including samples and silences."});
}

} // namespace halab::deploy
