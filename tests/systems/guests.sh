#!/usr/bin/env bash
# Runs a command beside Debian 13 guests that have systemd and a Docker engine, and ends with the command's exit code.
#
#   guests.sh CACHE N [COMMAND…]        N is 0 to 9. Without a command: a shell
#   guests.sh ~/.cache/guests 2 ssh guest2 sudo docker info
#
# The first run builds CACHE/disk.raw from Debian's packages. Later runs use no network. Delete CACHE to build it again.
# All runs in a new network namespace. guestN has the address 10.77.0.1N, and the command has 10.77.0.1, for a mock
# receiver. There is no gateway, name server or time server. Each run starts with fresh disks, and leaves nothing behind.
#
# The command finds these on its PATH:
#   ssh, scp (and so rsync)    log in to guestN as `ops`, who has sudo and is in the group docker
#   guest off|on|wait N        cuts the power, restores it, or waits until the guest has booted
#
# In a guest, `apt install prometheus prometheus-alertmanager` works, from a repository on its disk. Docker starts with
# its first use. To have it start at boot, as Debian's package does: sudo systemctl enable docker
# stand_in_image.sh makes images for it. Under emulation, a boot takes about 70 s of CPU time.
#
# It needs root, mmdebstrap, qemu-system-x86, qemu-utils, e2fsprogs, iproute2 and openssh-client.
#   MEMORY=1536    MiB for each guest
set -euo pipefail
self=$(realpath "$0")

build() {
    local root=$cache/root mirror i
    local packages=linux-image-cloud-amd64,systemd-sysv,udev,dbus,procps,iproute2,iptables,openssh-server,sudo,rsync
    packages+=,curl,openssl,python3,perl,busybox,apt-utils,docker.io,docker-cli,docker-compose
    # shellcheck disable=SC2016 # apt fills it in
    mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian' | sed -n 1p)
    [ "$mirror" ] || { echo "Run apt-get update first." >&2; exit 2; }
    rm -rf --one-file-system "$root" "$cache/key" "$cache/key.pub"
    # shellcheck disable=SC2016 # mmdebstrap passes the root as $1
    mmdebstrap --variant=minbase --include="$packages" --keyring=/usr/share/keyrings/debian-archive-keyring.gpg \
        --customize-hook='mkdir -p "$1/srv/repo/partial" && chroot "$1" apt-get install -qq --download-only \
            --install-recommends -o Dir::Cache::archives=/srv/repo prometheus prometheus-alertmanager ca-certificates' \
        trixie "$root" "deb $mirror trixie main"
    ssh-keygen -q -t ed25519 -N '' -C guests -f "$cache/key"
    install -D "$cache/key.pub" -m 644 "$root/etc/skel/.ssh/authorized_keys"
    echo 127.0.0.1 localhost >"$root/etc/hosts"
    for i in {1..9}; do
        printf '[Match]\nMACAddress=52:54:00:00:00:1%s\n[Network]\nAddress=10.77.0.1%s/24\nIPv6AcceptRA=no\n' "$i" "$i" \
            >"$root/etc/systemd/network/guest$i.network"
        echo "127.0.1.1 guest$i" >>"$root/etc/hosts"
    done
    chroot "$root" sh -e <<'END'
cd /srv/repo && rm -rf partial lock && apt-ftparchive packages . >Packages
echo 'deb [trusted=yes] file:/srv/repo ./' >/etc/apt/sources.list
rm -f /etc/hostname /etc/resolv.conf
echo 'nameserver 10.77.0.1' >/etc/resolv.conf # nothing answers. Without a line, Docker would try public servers
useradd --create-home --shell /bin/bash --groups docker ops
echo 'ops ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ops
systemctl --quiet enable systemd-networkd
systemctl --quiet disable docker.service containerd.service
systemctl --quiet mask apt-daily.timer apt-daily-upgrade.timer systemd-timesyncd.service
END
    cp -L "$root/vmlinuz" "$cache/"
    mke2fs -q -F -t ext4 -d "$root" "$cache/disk.new" 8G
    mv "$cache/disk.new" "$cache/disk.raw"
    rm -rf --one-file-system "$root"
}

guest_on() {
    local accel=tcg unit line="root=/dev/nvme0n1 rootwait rw console=ttyS0 quiet systemd.hostname=guest$1"
    # Without the processor's support, /dev/kvm may be paravirtual (PVM), which does not boot Debian's kernel.
    if [ -w /dev/kvm ] && grep -qwE 'vmx|svm' /proc/cpuinfo; then accel=kvm; fi
    # The rest saves work under emulation, and keeps a starved guest from running into time limits.
    line+=" mitigations=off norandmaps init_on_alloc=0 transparent_hugepage=never lsm=capability audit=0 cryptomgr.notests"
    line+=" no_timer_check tsc=reliable nowatchdog nvme_core.io_timeout=600 systemd.ssh_auto=no systemd.getty_auto=no"
    line+=" systemd.default_timeout_start_sec=900 systemd.default_device_timeout_sec=900 systemd.service_watchdogs=no"
    for unit in getty.target ldconfig.service e2scrub_reap.service systemd-{hwdb-update,journal-catalog-update}.service \
        systemd-binfmt.service modprobe@{drm,fuse,configfs,efi_pstore}.service; do line+=" systemd.mask=$unit"; done
    qemu-system-x86_64 -accel $accel -m "${MEMORY:-1536}" -nodefaults -display none -serial "file:$GUESTS/$1.log" \
        -kernel "$GUESTS/cache/vmlinuz" -append "$line" -device virtio-rng-pci \
        -drive "file=$GUESTS/$1.qcow2,if=none,id=disk,cache=unsafe" -device nvme,drive=disk,serial=disk \
        -netdev "tap,id=net,ifname=tap$1,script=no,downscript=no" \
        -device "virtio-net-pci,netdev=net,mac=52:54:00:00:00:1$1,romfile=" \
        -daemonize -pidfile "$GUESTS/$1.pid"
    # A daemon is scheduled as a group of its own, which would not inherit the caller's `nice`.
    { nice >"/proc/$(cat "$GUESTS/$1.pid")/autogroup"; } 2>/dev/null || true
}

guest_off() {
    local pid
    ssh -O exit "guest$1" 2>/dev/null || true # the shared connection would outlive the guest
    pid=$(cat "$GUESTS/$1.pid" 2>/dev/null) || return 0
    kill "$pid" 2>/dev/null || true # QEMU ends at once, and the guest is not told
    while [ -e "$GUESTS/$1.pid" ] && kill -0 "$pid" 2>/dev/null; do sleep 0.2; done
}

guest_wait() {
    local end=$((SECONDS + 900))
    until [[ $(ssh -n "guest$1" systemctl is-system-running --wait 2>/dev/null) =~ running|degraded ]]; do
        if ((SECONDS >= end)); then
            echo "guest$1 has not booted after 15 minutes. The end of its console:" >&2
            tail "$GUESTS/$1.log" >&2
            exit 2
        fi
        sleep 3
    done
}

if [ "${GUESTS:-}" ] && [[ ${1:-} =~ ^(on|off|wait)$ ]]; then
    "guest_$1" "${2:?Which guest?}"
    exit
fi
[[ ${2:-} =~ ^[0-9]$ ]] || { sed -n '2,/^set /s/^# \?//p' "$self" >&2; exit 2; }
mkdir -p "$1"
cache=$(realpath "$1") count=$2
if [ ! -f "$cache/disk.raw" ]; then
    build >&2 # not in a condition, where `set -e` would ignore its errors
    echo "Built the image in $SECONDS s." >&2
fi
[ "${GUESTS_PID:-}" = $$ ] || GUESTS_PID=$$ exec unshare --net bash "$self" "$@"
shift 2

GUESTS=$(mktemp -d)
export GUESTS PATH=$GUESTS/bin:$PATH
trap 'for i in $(seq "$count"); do guest_off "$i"; done; rm -rf "$GUESTS"' EXIT
mkdir "$GUESTS/bin"
ln -s "$cache" "$GUESTS/cache"
printf '#!/bin/sh\nexec bash "%s" "$@"\n' "$self" >"$GUESTS/bin/guest"
for tool in ssh scp; do
    printf '#!/bin/sh\nexec "%s" -F "%s" "$@"\n' "$(PATH=${PATH#*:} command -v $tool)" "$GUESTS/ssh" >"$GUESTS/bin/$tool"
done
chmod +x "$GUESTS"/bin/*
# All commands for a guest share one connection, because a login takes seconds under emulation.
printf '%s\n' 'User ops' "IdentityFile \"$cache/key\"" 'StrictHostKeyChecking no' 'UserKnownHostsFile /dev/null' \
    'LogLevel ERROR' 'BatchMode yes' 'ConnectTimeout 60' 'ServerAliveInterval 30' \
    'ControlMaster auto' "ControlPath \"$GUESTS/%n.socket\"" 'ControlPersist yes' >"$GUESTS/ssh"

ip link set lo up
ip link add lan type bridge
ip address add 10.77.0.1/24 dev lan
ip link set lan up
for i in $(seq "$count"); do
    printf 'Host guest%s\n  HostName 10.77.0.1%s\n' "$i" "$i" >>"$GUESTS/ssh"
    ip tuntap add "tap$i" mode tap
    ip link set "tap$i" master lan up
    qemu-img create -q -f qcow2 -F raw -b "$cache/disk.raw" "$GUESTS/$i.qcow2"
    guest_on "$i"
done
for i in $(seq "$count"); do guest_wait "$i"; done
echo "Ready after $SECONDS s." >&2
"${@:-bash}"
