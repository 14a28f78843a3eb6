#!/bin/sh
# Two Prometheus servers and two Alertmanagers on one machine. This is fine for a test.
# To survive the failure of a machine, run one of each on two machines (see README.md).
#
# ./start.sh [SERVER...] starts these servers, or all. It replaces running ones, one at a time. Their volumes stay.
set -eu
cd "$(dirname "$0")"
PROMETHEUS=prom/prometheus:v3.13.5
ALERTMANAGER=prom/alertmanager:v0.34.2

fail() { echo "$*" >&2 && exit 1; }
selection=$*
for server in "$@"; do
  echo " alertmanager-1 alertmanager-2 prometheus-1 prometheus-2 " | grep -qF " $server " || fail "$server is none of: alertmanager-1 alertmanager-2 prometheus-1 prometheus-2"
done
is_selected() { [ -z "$selection" ] || echo " $selection " | grep -qF " $1 "; }

# make_way CONTAINER IMAGE: gets the image, and then removes the old container. Only a clean stop saves the silences.
make_way() {
  docker image inspect "$2" >/dev/null 2>&1 || docker pull "$2"
  old=$(docker ps --all --quiet --filter label=halab.export=prometheus --filter "name=^$1\$")
  [ -z "$old" ] || { docker stop "$old" && docker rm "$old"; } >/dev/null
}

# wait_until_ready CONTAINER URL. With TLS or a password, the status 400 or 401 only shows that it listens.
wait_until_ready() {
  for _ in $(seq 600); do
    answer=$(docker exec "$1" wget -q -Y off -O - "$2" 2>&1) && return
    case $answer in *' 400 '* | *' 401 '*) return 0 ;; esac
    [ "$(docker inspect --format '{{.RestartCount}}' "$1")" = 0 ] || break
    sleep 1
  done
  fail "$1 does not start, so the remaining servers stay as they are. Read: docker logs $1"
}

docker network ls --quiet --filter label=halab.export=prometheus | grep -q . ||
  docker network create --label halab.export=prometheus prometheus

for n in 1 2; do
  is_selected "alertmanager-$n" || continue
  make_way "alertmanager-$n" "$ALERTMANAGER"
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
  wait_until_ready "alertmanager-$n" http://127.0.0.1:9093/-/ready
done

for n in 1 2; do
  is_selected "prometheus-$n" || continue
  make_way "prometheus-$n" "$PROMETHEUS"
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
  wait_until_ready "prometheus-$n" http://127.0.0.1:9090/-/ready
done

# A mock of your pager. To see the notifications: docker logs --follow webhook
[ -z "$selection" ] || exit 0
make_way webhook busybox:1.37
docker run --detach --name webhook --network prometheus --network-alias webhook \
  --label halab.export=prometheus --volume "$PWD/webhook:/www:ro,z" \
  --log-driver json-file --log-opt max-size=10m --log-opt max-file=3 \
  busybox:1.37 httpd -f -p 8080 -h /www
