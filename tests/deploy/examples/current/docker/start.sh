#!/bin/sh
# Two Prometheus servers and two Alertmanagers on one machine. This is fine for a test.
# To survive the failure of a machine, run one of each on two machines (see README.md).
set -eu
cd "$(dirname "$0")"
PROMETHEUS=prom/prometheus:v3.13.2
ALERTMANAGER=prom/alertmanager:v0.34.0

docker network create --label halab.export=prometheus prometheus

for n in 1 2; do
  # Each Alertmanager needs its own volume, for silences and the notification log.
  # Both Alertmanagers know both peers. So the last one to start finds the other.
  # Gossip (9094, TCP and UDP) stays inside the network.
  # Mount the folder, not the file. If an editor replaces the file, the container would keep the old one.
  docker run --detach --name "alertmanager-$n" --hostname "alertmanager-$n" --network prometheus \
    --network-alias "alertmanager-$n" --label halab.export=prometheus \
    --restart unless-stopped --stop-timeout 60 \
    --log-driver json-file --log-opt max-size=10m --log-opt max-file=3 \
    --publish "127.0.0.1:$((9092 + n)):9093" \
    --volume "alertmanager-$n:/alertmanager" \
    --volume "$PWD/conf:/etc/alertmanager:ro,z" \
    "$ALERTMANAGER" \
    --config.file=/etc/alertmanager/alertmanager.yml \
    --storage.path=/alertmanager \
    --web.external-url="http://127.0.0.1:$((9092 + n))" \
    --cluster.peer=alertmanager-1:9094 \
    --cluster.peer=alertmanager-2:9094
done

for n in 1 2; do
  # Each server needs its own volume. Two servers would destroy each other's data.
  # REPLICA becomes the label that tells the two apart. Everything else is the same.
  docker run --detach --name "prometheus-$n" --hostname "prometheus-$n" --network prometheus \
    --network-alias "prometheus-$n" --label halab.export=prometheus \
    --restart unless-stopped --stop-timeout 300 \
    --log-driver json-file --log-opt max-size=10m --log-opt max-file=3 \
    --publish "127.0.0.1:$((9089 + n)):9090" \
    --volume "prometheus-$n:/prometheus" \
    --volume "$PWD/conf:/etc/prometheus:ro,z" \
    --env "REPLICA=prometheus-$n" \
    "$PROMETHEUS" \
    --config.file=/etc/prometheus/prometheus.yml \
    --storage.tsdb.path=/prometheus \
    --storage.tsdb.retention.time=15d \
    --web.external-url="http://127.0.0.1:$((9089 + n))"
done

# Stands in for your pager. To see the notifications: docker logs --follow webhook
docker run --detach --name webhook --network prometheus --network-alias webhook \
  --label halab.export=prometheus --volume "$PWD/webhook:/www:ro,z" \
  --log-driver json-file --log-opt max-size=10m --log-opt max-file=3 \
  busybox:1.37 httpd -f -p 8080 -h /www
