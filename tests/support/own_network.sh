#!/bin/sh
# own_network.sh COMMAND...: runs COMMAND in a new loopback-only network namespace, so that tests cannot clash over
# ports or reach other machines. Falls back to the host's network if the system does not allow namespaces.
# own_network.sh --possible: exits with 0 if the system allows them.

exec_in_namespace() {
    if [ "$(id -u)" -eq 0 ]; then
        exec unshare --net sh -c 'ip link set lo up && exec "$@"' sh "$@"
    fi
    exec unshare --user --map-current-user --keep-caps --net \
        sh -c 'ip link set lo up && exec setpriv --inh-caps=-all --ambient-caps=-all "$@"' sh "$@"
}

if (exec_in_namespace true) 2>/dev/null; then
    [ "$1" = --possible ] || exec_in_namespace "$@"
else
    [ "$1" != --possible ] && exec "$@"
fi
