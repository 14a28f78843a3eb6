#!/bin/sh
# Two Prometheus servers and two Alertmanagers on one machine. One machine is good for trying; for a pair that
# survives the loss of a machine, put one of each on two machines (see README.md).
set -eu
cd "$(dirname "$0")"
PROMETHEUS=prom/prometheus:v3.13.2
ALERTMANAGER=prom/alertmanager:v0.34.0

docker network create prometheus

for n in 1 2; do
  # A volume each: an Alertmanager keeps its silences and the list of what was sent in it.
  # Both --cluster.peer on both: whoever starts last finds the other. 9094 (gossip, TCP and UDP) stays inside.
  # The folder is mounted, not the file: an editor that replaces a file would leave the container with the old one.
  docker run --detach --name "alertmanager-$n" --hostname "alertmanager-$n" --network prometheus \
    --restart unless-stopped --stop-timeout 60 \
    --publish "127.0.0.1:$((9092 + n)):9093" \
    --volume "alertmanager-$n:/alertmanager" \
    --volume "$PWD/conf:/etc/alertmanager:ro" \
    "$ALERTMANAGER" \
    --config.file=/etc/alertmanager/alertmanager.yml \
    --storage.path=/alertmanager \
    --web.external-url="http://127.0.0.1:$((9092 + n))" \
    --cluster.peer=alertmanager-1:9094 \
    --cluster.peer=alertmanager-2:9094
done

for n in 1 2; do
  # A volume each: two servers on one TSDB folder would destroy it.
  # REPLICA becomes the label that tells the two apart; everything else is the same.
  docker run --detach --name "prometheus-$n" --hostname "prometheus-$n" --network prometheus \
    --restart unless-stopped --stop-timeout 300 \
    --publish "127.0.0.1:$((9089 + n)):9090" \
    --volume "prometheus-$n:/prometheus" \
    --volume "$PWD/conf:/etc/prometheus:ro" \
    --env "REPLICA=prometheus-$n" \
    "$PROMETHEUS" \
    --config.file=/etc/prometheus/prometheus.yml \
    --storage.tsdb.path=/prometheus \
    --storage.tsdb.retention.time=15d \
    --web.external-url="http://127.0.0.1:$((9089 + n))"
done

# Takes the place of your pager: docker logs --follow webhook
docker run --detach --name webhook --network prometheus --volume "$PWD/webhook:/www:ro" \
  busybox:1.37 httpd -f -p 8080 -h /www
