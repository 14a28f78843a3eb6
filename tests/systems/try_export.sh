#!/usr/bin/env bash
# Installs an export on emulated Debian 13 machines, with the commands of its own README.md and RECIPES.md.
#
#   tests/systems/try_export.sh debian|docker|compose|compose-two-machines|kubernetes [HALAB]
#
# Behind a firewall, it installs, verifies, reloads, switches on TLS, upgrades, removes, installs again and reboots. With
# two machines, it cuts the power of each. It fails if an alert or a silence is lost, or if a false page arrives.
# `kubernetes` needs micromamba, and has no firewall, TLS, upgrade or reboot.
#
# With pair-compose, pair-debian or pair-units, it starts a single server instead, and follows what `halab pair` prints:
# the rollout, later changes, power cuts with a late address, and the undo.
#
# HALAB is build/quick/bin/halab by default. Run it as root, and beside nothing else: emulation is slow.
set -euo pipefail
case ${1:-} in
docker | compose) guests=1 ;;
debian | compose-two-machines | kubernetes | pair-compose | pair-debian | pair-units) guests=2 ;;
*) sed -n '2,/^set /s/^# \?//p' "$0" >&2 && exit 2 ;;
esac
halab=$(realpath -e "${2:-$(dirname "$0")/../../build/quick/bin/halab}")
cd "$(dirname "$0")/../.."
source cmake/setup.sh
source tests/support/originals.sh

install_packages mmdebstrap debian-archive-keyring qemu-system-x86 qemu-utils e2fsprogs iproute2 openssh-client rsync \
    busybox openssl python3
unpack_originals sid promtool
scenario=(tests/systems/export_scenario.py "$1" "$guests") cluster=()
[[ $1 != pair-* ]] || scenario=(tests/systems/pair_scenario.py "${1#pair-}")
if [ "$1" = kubernetes ]; then
    install_control_plane
    [ -x "$originals/kubernetes-node/bin/kubelet" ] || micromamba create --quiet --yes --override-channels \
        --channel conda-forge --prefix "$originals/kubernetes-node" kubernetes-node=1.34 coredns cni-plugins
    cluster=(env ADDRESS=10.77.0.1 tests/support/control_plane.sh "$originals/kubernetes/bin"
        tests/systems/kubelets.sh "$originals/kubernetes-node")
fi
exec tests/systems/guests.sh "${XDG_CACHE_HOME:-$HOME/.cache}/halab/guests" "$guests" "${cluster[@]}" \
    python3 -B "${scenario[@]}" "$halab" "$originals/sid/usr/bin"
