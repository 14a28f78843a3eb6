#!/bin/sh
# own_network.sh COMMAND...: runs COMMAND in a network of its own that has only loopback. So no test meets the ports of
# another test, or any other machine. Where the system allows no such network, COMMAND runs in the machine's.
# own_network.sh --possible: says by its exit code whether the system allows it.

inside() {
    if [ "$(id -u)" -eq 0 ]; then
        exec unshare --net sh -c 'ip link set lo up && exec "$@"' sh "$@"
    fi
    exec unshare --user --map-current-user --keep-caps --net \
        sh -c 'ip link set lo up && exec setpriv --inh-caps=-all --ambient-caps=-all "$@"' sh "$@"
}

if (inside true) 2>/dev/null; then
    [ "$1" = --possible ] || inside "$@"
else
    [ "$1" != --possible ] && exec "$@"
fi
