#!/usr/bin/env bash
# split_cluster.sh CUT [HEAL]: starts two Alertmanagers on two network hosts, runs the firewall commands on the
# first, and prints what the cluster does. Run it as root of a new network namespace, in a folder with alertmanager.yml.
# Exits with 77 if nft or veth devices do not work there.
set -euo pipefail
{ ip link set lo up && nft list ruleset && ip link add probe type veth; } || exit 77
here=192.0.2.1 peer=192.0.2.2 storage=$(mktemp -d)
trap '{ kill -KILL "${pids[@]}" || true; wait; } 2>/dev/null; rm -rf "$storage"' EXIT

await() {
    until "$@" >/dev/null 2>&1; do
        ((SECONDS < 50)) || { echo "timeout: $*" >&2; exit 1; }
        sleep 0.1
    done
}
both_count() { [ "$(curl -s {$here,$peer}:9093/metrics | grep -cx "alertmanager_cluster_members $1")" = 2 ]; }
has_silence() { [[ $(curl -s "$1:9093/api/v2/silences") = *"from-$2"* ]]; }
add_silence() { amtool --alertmanager.url="http://$1:9093" silence add Test --comment="from-$1" >/dev/null; }
report() {
    echo "members $1"
    if has_silence $peer $here; then echo "silence left"; fi
    if has_silence $here $peer; then echo "silence arrived"; fi
}

# After a split, either a reconnect or late gossip reunites the peers. Only a reconnect exchanges their silences at once.
# After gossip, they wait for the next push-pull, whose default interval is longer than this script's timeout.
alertmanager=(prometheus-alertmanager --config.file=alertmanager.yml --cluster.peer={$here,$peer}:9094
    --cluster.{probe,reconnect}-interval=200ms --cluster.probe-timeout=100ms --cluster.gossip-interval=20ms
    --cluster.tcp-timeout=1s --cluster.pushpull-interval=2s)
unshare --net sh -ec "ip link add inner type veth peer name outer netns $$; ip address add $peer/24 dev inner
    ip link set inner up; ip link set lo up; exec \"\$@\"" sh \
    "${alertmanager[@]}" --storage.path="$storage/peer" --cluster.listen-address=$peer:9094 &>/dev/null &
pids=($!)
await ip address add $here/24 dev outer
ip link set outer up
"${alertmanager[@]}" --storage.path="$storage/here" --cluster.listen-address=$here:9094 &>/dev/null &
pids+=($!)
await both_count 2

# Stands in for ssh in the commands.
ssh() {
    case $1 in
    alertmanager-1) "${@:2}" ;;
    alertmanager-2) nsenter --target "${pids[0]}" --net "${@:2}" ;;
    *) return 255 ;;
    esac
}

eval "$1"
add_silence $here
add_silence $peer
await both_count 1
report 1
[ $# = 2 ] || exit 0

eval "$2"
await both_count 2
await has_silence $peer $here
await has_silence $here $peer
report 2
