# Sourced by release.sh: adds libraries, plugins and fonts to an installation, so that it runs on a Linux without Qt.
# shellcheck shell=bash disable=SC2034

bundle_packages=(patchelf qt6-qpa-plugins libssl3)

# The C library and the compiler runtime are not bundled: every Linux has them and must use its own.
system_libraries='^(ld-linux.*|lib(c|m|dl|rt|pthread|resolv|gcc_s|stdc\+\+))\.so'

# xcb also works on Wayland desktops, offscreen renders reports, and the input contexts are needed to type accents.
bundled_plugins=(platforms/libqxcb.so platforms/libqoffscreen.so tls/libqopensslbackend.so imageformats/libqgif.so
    platforminputcontexts/libcomposeplatforminputcontextplugin.so platforminputcontexts/libibusplatforminputcontextplugin.so)

bundled_fonts=(/usr/share/fonts/opentype/inter/Inter-{Regular,Italic,Medium,SemiBold,Bold}.otf
    /usr/share/fonts/truetype/dejavu/DejaVuSans{,-Bold,Mono,Mono-Bold}.ttf)

# bundle_files FOLDER FILE...: copies files of Debian packages to FOLDER, and records them for `write_notices`.
bundle_files() {
    mkdir -p "$1"
    cp -L "${@:2}" "$1"
    bundled_files+=("${@:2}")
}

# write_notices FOLDER: copies the copyright file of each bundled package, and lists the source packages.
write_notices() {
    local file package packages=()
    for file in "${bundled_files[@]}"; do
        file=$(realpath "$file")
        package=$(dpkg-query -S "$file" 2>/dev/null || dpkg-query -S "${file#/usr}") # dpkg may list it under /lib
        packages+=("${package%%: *}")
    done
    mapfile -t packages < <(printf '%s\n' "${packages[@]}" | sort -u)
    mkdir -p "$1"
    for package in "${packages[@]}"; do
        cp "/usr/share/doc/${package%%:*}/copyright" "$1/${package%%:*}.copyright"
    done
    cp -rL /usr/share/common-licenses "$1" # the copyright files refer to these
    {
        echo "The libraries and fonts of this archive are unchanged files of Debian 12. These commands fetch their sources:"
        dpkg-query -W -f='apt-get source ${source:Package}=${source:Version}\n' "${packages[@]}" | sort -u
    } >"$1/README"
}

# bundle ROOT: adds the dependencies to ROOT, a prefix populated by `cmake --install`.
bundle() {
    local root=$1 bundled_files=() libraries plugin name path language
    libraries=$(pkg-config --variable=libdir Qt6Core)
    for plugin in "${bundled_plugins[@]}"; do
        bundle_files "$root/lib/plugins/${plugin%/*}" "$libraries/qt6/plugins/$plugin"
    done
    bundle_files "$root/lib" "$libraries"/lib{ssl,crypto}.so.3 # Qt loads these at run time
    # LD_LIBRARY_PATH selects Debian's libraries where a newer compiler has brought its own, such as libgomp.
    while read -r name path; do
        [ "$path" != not ] || { echo "There is no $name to put into the archive." >&2 && return 1; }
        [[ $name =~ $system_libraries ]] || bundle_files "$root/lib" "$path"
    done < <(LD_LIBRARY_PATH=$libraries ldd "$root"/bin/* "${bundled_files[@]}" | awk '$2 == "=>" { print $1, $3 }' | sort -u)
    # Unlike RUNPATH, RPATH also applies to the dependencies of libraries and plugins.
    # shellcheck disable=SC2016 # the dynamic loader expands $ORIGIN
    patchelf --force-rpath --set-rpath '$ORIGIN/../lib' "$root"/bin/*

    bundle_files "$root/share/halab/fonts" "${bundled_fonts[@]}"
    for language in resources/translations/halab_*.ts; do
        language=${language##*_}
        bundle_files "$root/lib/translations" "/usr/share/qt6/translations/qtbase_${language%.ts}.qm"
    done
    printf '[Paths]\nPrefix = ../lib\nPlugins = plugins\nTranslations = translations\n' >"$root/bin/qt.conf"
    write_notices "$root/share/doc/halab/bundled"
}
