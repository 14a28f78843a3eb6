#!/usr/bin/env bash
# Prints a container image with Debian's build of a program, for guests that reach no registry.
#
#   stand_in_image.sh PROGRAMS prometheus|alertmanager|busybox TAG | ssh guest1 docker load
#
# PROGRAMS is the usr/bin of Debian's unpacked packages, as originals.sh leaves it. User, paths, entrypoint, command,
# working folder and volume are those of the official images. It needs root, and busybox on the PATH.
set -euo pipefail
[ $# = 3 ] || { sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 2; }
programs=$1 kind=$2 tag=$3 work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/root
umask 022

add() {
    install -D "$1" "$root/bin/$2"
    { ldd "$1" 2>/dev/null || true; } | { grep -o '/[^ ]*' || true; } | while read -r library; do
        install -D "$library" "$root$library"
    done
}

add "$(command -v busybox)" busybox
for applet in $(busybox --list); do [ -e "$root/bin/$applet" ] || ln -s busybox "$root/bin/$applet"; done
install -d -m 1777 "$root/tmp"
mkdir -p "$root/etc"
printf 'root:x:0:0::/root:/bin/sh\nnobody:x:65534:65534::/home:/bin/false\n' >"$root/etc/passwd"
printf 'root:x:0:\nnobody:x:65534:\n' >"$root/etc/group"
settings='"Cmd": ["sleep", "inf"]'
case $kind in
prometheus) add "$programs/prometheus" prometheus && add "$programs/promtool" promtool ;;
alertmanager)
    add "$programs/prometheus-alertmanager" alertmanager && add "$programs/amtool" amtool
    # Debian's build reads its default templates from the disk.
    install -D -m 644 -t "$root/usr/share/prometheus/alertmanager" "$programs"/../share/prometheus/alertmanager/*.tmpl
    ;;
esac
if [ "$kind" != busybox ]; then
    install -d -o 65534 -g 65534 "$root/etc/$kind"
    install -d -o 65534 -g 65534 -m 775 "$root/$kind"
    settings="\"User\": \"nobody\", \"Entrypoint\": [\"/bin/$kind\"], \"WorkingDir\": \"/$kind\", \"Volumes\": {\"/$kind\": {}}"
    data_flag=storage.path
    [ "$kind" = alertmanager ] || data_flag=storage.tsdb.path
    settings+=", \"Cmd\": [\"--config.file=/etc/$kind/$kind.yml\", \"--$data_flag=/$kind\"]"
fi
tar -C "$root" --numeric-owner -cf "$work/layer.tar" .
cat >"$work/config.json" <<END
{"architecture": "amd64", "os": "linux", "config": {"Env": ["PATH=/bin"], $settings},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum <"$work/layer.tar" | cut -c1-64)"]}}
END
echo "[{\"Config\": \"config.json\", \"RepoTags\": [\"$tag\"], \"Layers\": [\"layer.tar\"]}]" >"$work/manifest.json"
tar -C "$work" -c manifest.json config.json layer.tar
