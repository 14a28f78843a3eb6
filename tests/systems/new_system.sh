# Sourced by the scripts in this folder: creates a Debian chroot. Also works in a container without systemd.
# shellcheck shell=bash

# own_namespaces SCRIPT ARGUMENT...: re-runs the script in new mount and PID namespaces, and exits with its status. Its
# mounts and processes are cleaned up however it exits.
own_namespaces() {
    if [ "$(id -u)" -ne 0 ]; then
        echo "Only root can make a system of its own: run this as root." >&2
        exit 1
    fi
    [ -z "${HALAB_SYSTEMS_INSIDE:-}" ] || return 0
    HALAB_SYSTEMS_INSIDE=1 unshare --mount --pid --fork --kill-child --mount-proc "$@" &
    trap 'kill -KILL $!' INT TERM HUP
    wait $!
    exit
}

# make_system RELEASE FOLDER [PACKAGE,...]: bootstraps a chroot with apt and these packages from the host's mirror.
make_system() {
    local release=$1 system=$2 settings=$2.apt.conf
    install_packages mmdebstrap debian-archive-keyring
    apt-config dump | grep -E '^Acquire::(http|https|Retries|Check-)' >"$settings" || true # proxies, old mirrors
    rm -rf "$system" "$system.new"
    mmdebstrap --quiet --mode=root --variant=apt ${3:+--include="$3"} --aptopt="$settings" \
        --dpkgopt=force-unsafe-io "$release" "$system.new" "$(debian_mirror)"
    # Stop packages from starting their services on installation, as they would without systemd.
    printf '#!/bin/sh\nexit 101\n' >"$system.new/usr/sbin/policy-rc.d"
    chmod +x "$system.new/usr/sbin/policy-rc.d"
    mv "$system.new" "$system"
}

# mount_system FOLDER: sets up the mounts and name resolution that the chroot needs.
mount_system() {
    mount --bind "$1" "$1" # some programs require / to be a mount point
    mount -t proc proc "$1/proc"
    mount --rbind /dev "$1/dev"
    cp -L /etc/resolv.conf /etc/hosts "$1/etc/"
}
