#!/bin/sh
# with_originals.sh COMMAND...: runs COMMAND as if Debian 12's Prometheus, Alertmanager and VictoriaMetrics were
# installed, using the packages that `./test.sh --all` has unpacked.
#
# Debian's Alertmanagers of all releases load their templates from /usr/share/prometheus, so COMMAND gets a mount
# namespace with the packages' files over /usr/share. Without the packages or the namespace, it runs unchanged.
# shellcheck source=tests/support/namespace.sh
. "$(dirname "$0")/namespace.sh"
export HALAB_PACKAGES="${HALAB_ORIGINALS:-${XDG_CACHE_HOME:-$HOME/.cache}/halab/originals}/bookworm"
# shellcheck disable=SC2016 # expanded in the namespace
setup='mount -t overlay overlay -o "lowerdir=$HALAB_PACKAGES/usr/share:/usr/share" /usr/share'

if [ -d "$HALAB_PACKAGES" ] && (exec_in_namespace --mount "$setup" true) 2>/dev/null; then
    PATH=$HALAB_PACKAGES/usr/bin:$PATH
    exec_in_namespace --mount "$setup" "$@"
fi
exec "$@"
