#!/usr/bin/env bash
# Assembles the page from the compiled program and the files in web/page. This is the last step of web/build.sh.
#
#   web/make_page.sh PROGRAM_FOLDER PAGE_FOLDER
#
# index.html inlines the page's scripts and refers to the large files by content hash, so files of two releases are
# never mixed. Those files are gzipped and start.js decompresses them, so the server needs no configuration.
set -euo pipefail
project=$(dirname "${BASH_SOURCE[0]}")/..
sources=$project/web/page program=$1 page=$2 bytes=0 substitutions=

# add_packed EXTENSION FILE...: concatenates and gzips the files, and records a sed substitution that replaces
# 'halab.EXTENSION.gz' in the scripts with the hashed name.
add_packed() {
    local name
    name=halab.$(cat "${@:2}" | sha256sum | cut -c1-16).$1.gz
    cat "${@:2}" | gzip -9 -n >"$page/$name"
    bytes=$((bytes + $(stat -c %s "$page/$name")))
    substitutions+="s/'halab\\.$1\\.gz'/'$name'/;"
}

# Prints the inline scripts. start.js and storage.js come first because the others depend on them.
print_scripts() {
    local file others
    others=$(find "$sources" -name '*.js' -printf '%f\n' | LC_ALL=C sort | grep -vxE '(start|storage|service-worker)\.js')
    for file in start.js storage.js $others; do
        if grep -qiE '</script|<!--' "$sources/$file"; then
            echo "web/page/$file has </script or <!-- in it, which would end it early in index.html." >&2
            exit 1
        fi
        echo '<script>' && sed "$substitutions" "$sources/$file" && echo '</script>'
    done
}

rm -f "$page"/{halab.*,qtloader.js}
add_packed wasm "$program/halab.wasm"
add_packed data "$program/halab.data"
add_packed js "$program"/{qtloader,halab}.js
cp "$sources/service-worker.js" "$page"
cp "$project/resources/desktop/icons/256.png" "$page/icon.png"
# A browser may have cached the index.html of a release with fixed file names. It requests start.js, so make it reload.
echo "if (performance.getEntriesByType('navigation')[0].type !== 'reload') location.reload();" >"$page/start.js"
{
    printf '\xef\xbb\xbf' # the BOM forces UTF-8, whatever charset the server declares
    sed "s/@BYTES@/$bytes/; /@SCRIPTS@/,\$d" "$sources/index.html"
    print_scripts
    sed '1,/@SCRIPTS@/d' "$sources/index.html"
} >"$page/index.html"
