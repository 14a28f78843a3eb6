# Sourced after setup.sh by the scripts that compile libraries. They set `cache` to the folder for the downloads.
# shellcheck shell=bash disable=SC2154

# fetch_source PACKAGE [RELEASE]: downloads a Debian source package and unpacks it into sources/PACKAGE.
fetch_source() {
    local package=$1 release=${2:-trixie} apt=$cache/apt
    [ ! -d "$cache/sources/$package" ] || return 0
    echo "Fetching the source of $package"
    if [ ! -e "$apt/ready" ]; then
        mkdir -p "$apt/lists/partial" "$apt/archives/partial"
        printf 'deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] %s %s main\n' \
            "$(debian_mirror)" trixie "$(debian_mirror)" bookworm >"$apt/sources.list"
        cat >"$apt/apt.conf" <<CONF
Dir::Etc::sourcelist "$apt/sources.list"; Dir::Etc::sourceparts "/dev/null"; Dir::State::lists "$apt/lists";
Dir::Cache "$apt"; APT::Sandbox::User "$(id -un)";
CONF
        apt-get -c "$apt/apt.conf" update -qq && touch "$apt/ready"
    fi
    rm -rf "$cache/download" && mkdir -p "$cache/download" "$cache/sources"
    (
        cd "$cache/download" || exit
        # A mirror may lack Debian's patches. The upstream tarball alone is enough.
        apt-get -c "$apt/apt.conf" source -qq --download-only "$package/$release" >apt.log 2>&1 || true
        if ! dpkg-source --no-check -x "$package"_*.dsc unpacked >/dev/null 2>&1; then
            rm -rf unpacked && mkdir unpacked
            tar -xf "$package"_*.orig.tar.* --strip-components=1 -C unpacked || { cat apt.log >&2; exit 1; }
        fi
    )
    mv "$cache/download/unpacked" "$cache/sources/$package"
}
