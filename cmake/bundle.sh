# Sourced by release.sh: gives an installation what it needs on a Linux that has no Qt.
# shellcheck shell=bash disable=SC2034

bundle_packages=(patchelf qt6-qpa-plugins libssl3)

# Every Linux has these, and has to use its own: the C library, and the compiler's.
system_libraries='^(ld-linux.*|lib(c|m|dl|rt|pthread|resolv|gcc_s|stdc\+\+))\.so'

# X11 also serves Wayland desktops. Reports are drawn without a display. Keyboards need the input contexts for accents.
bundled_plugins=(platforms/libqxcb.so platforms/libqoffscreen.so tls/libqopensslbackend.so
    platforminputcontexts/libcomposeplatforminputcontextplugin.so platforminputcontexts/libibusplatforminputcontextplugin.so)

bundled_fonts=(/usr/share/fonts/opentype/inter/Inter-{Regular,Italic,Medium,SemiBold,Bold}.otf
    /usr/share/fonts/truetype/dejavu/DejaVuSans{,-Bold,Mono,Mono-Bold}.ttf)

# bring FOLDER FILE...: copies files of Debian's packages, and notes them for `write_notices`.
bring() {
    mkdir -p "$1"
    cp -L "${@:2}" "$1"
    brought+=("${@:2}")
}

# write_notices FOLDER: the copyright file of each package that something came from, and a list of their sources.
write_notices() {
    local file package packages=()
    for file in "${brought[@]}"; do
        file=$(realpath "$file")
        package=$(dpkg-query -S "$file" 2>/dev/null || dpkg-query -S "${file#/usr}") # dpkg may know it below /lib
        packages+=("${package%%: *}")
    done
    mapfile -t packages < <(printf '%s\n' "${packages[@]}" | sort -u)
    mkdir -p "$1"
    for package in "${packages[@]}"; do
        cp "/usr/share/doc/${package%%:*}/copyright" "$1/${package%%:*}.copyright"
    done
    cp -rL /usr/share/common-licenses "$1" # those files refer to them
    {
        echo "The libraries and fonts of this archive are unchanged files of Debian 12. These commands fetch their sources:"
        dpkg-query -W -f='apt-get source ${source:Package}=${source:Version}\n' "${packages[@]}" | sort -u
    } >"$1/README"
}

# bundle ROOT: ROOT is what `cmake --install` made.
bundle() {
    local root=$1 brought=() libraries plugin name path language
    libraries=$(pkg-config --variable=libdir Qt6Core)
    for plugin in "${bundled_plugins[@]}"; do
        bring "$root/lib/plugins/${plugin%/*}" "$libraries/qt6/plugins/$plugin"
    done
    bring "$root/lib" "$libraries"/lib{ssl,crypto}.so.3 # Qt opens them by name
    while read -r name path; do
        [ "$path" != not ] || { echo "There is no $name to put into the archive." >&2 && return 1; }
        [[ $name =~ $system_libraries ]] || bring "$root/lib" "$path"
    done < <(ldd "$root"/bin/* "${brought[@]}" | awk '$2 == "=>" { print $1, $3 }' | sort -u)
    # An RPATH, and no RUNPATH: it also holds for what the libraries and plugins ask for.
    # shellcheck disable=SC2016 # the loader's own variable
    patchelf --force-rpath --set-rpath '$ORIGIN/../lib' "$root"/bin/*

    bring "$root/share/halab/fonts" "${bundled_fonts[@]}"
    for language in resources/translations/halab_*.ts; do
        language=${language##*_}
        bring "$root/lib/translations" "/usr/share/qt6/translations/qtbase_${language%.ts}.qm"
    done
    printf '[Paths]\nPrefix = ../lib\nPlugins = plugins\nTranslations = translations\n' >"$root/bin/qt.conf"
    write_notices "$root/share/doc/halab/bundled"
}
