# Sourced by the scripts beside it: a Debian system in a folder, also in a container without systemd.
# shellcheck shell=bash

# own_namespaces SCRIPT ARGUMENT...: runs the script again in namespaces of its own, and ends with it. However that ends,
# its mounts and its processes end, too.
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

# make_system RELEASE FOLDER [PACKAGE,...]: apt and these packages, from where this machine gets its own.
make_system() {
    local release=$1 system=$2 settings=$2.apt.conf
    install_packages mmdebstrap debian-archive-keyring
    apt-config dump | grep -E '^Acquire::(http|https|Retries|Check-)' >"$settings" || true # proxies, old mirrors
    rm -rf "$system" "$system.new"
    mmdebstrap --quiet --mode=root --variant=apt ${3:+--include="$3"} --aptopt="$settings" \
        --dpkgopt=force-unsafe-io "$release" "$system.new" "$(debian_mirror)"
    # Where no systemd is, packages would start their services by themselves.
    printf '#!/bin/sh\nexit 101\n' >"$system.new/usr/sbin/policy-rc.d"
    chmod +x "$system.new/usr/sbin/policy-rc.d"
    mv "$system.new" "$system"
}

# mount_system FOLDER: makes it ready for chroot.
mount_system() {
    mount --bind "$1" "$1" # some programs want / to be a mount
    mount -t proc proc "$1/proc"
    mount --rbind /dev "$1/dev"
    cp -L /etc/resolv.conf /etc/hosts "$1/etc/"
}
