#!/usr/bin/env bash
# Lays out the page from the compiled program and the files of web/page. The last step of web/build.sh.
#
#   web/make_page.sh PROGRAM_FOLDER PAGE_FOLDER
#
# index.html holds the page's own scripts, and names the large files by a hash of their content: so files of two
# releases never meet. They are compressed, and start.js unpacks them: so no server has to be set up for it.
set -euo pipefail
project=$(dirname "${BASH_SOURCE[0]}")/..
sources=$project/web/page program=$1 page=$2 bytes=0 names=

# add_packed ENDING FILE...: scripts call it halab.ENDING.gz, and get its real name here.
add_packed() {
    local name
    name=halab.$(cat "${@:2}" | sha256sum | cut -c1-16).$1.gz
    cat "${@:2}" | gzip -9 -n >"$page/$name"
    bytes=$((bytes + $(stat -c %s "$page/$name")))
    names+="s/'halab\\.$1\\.gz'/'$name'/;"
}

# The first two are there for all others.
scripts() {
    local file others
    others=$(find "$sources" -name '*.js' -printf '%f\n' | LC_ALL=C sort | grep -vxE '(start|storage|service-worker)\.js')
    for file in start.js storage.js $others; do
        if grep -qiE '</script|<!--' "$sources/$file"; then
            echo "web/page/$file has </script or <!-- in it, which would end it early in index.html." >&2
            exit 1
        fi
        echo '<script>' && sed "$names" "$sources/$file" && echo '</script>'
    done
}

rm -f "$page"/{halab.*,qtloader.js}
add_packed wasm "$program/halab.wasm"
add_packed data "$program/halab.data"
add_packed js "$program"/{qtloader,halab}.js
cp "$sources/service-worker.js" "$page"
cp "$project/resources/desktop/icons/256.png" "$page/icon.png"
# A browser may still have the index.html of a release whose files had fixed names. It asks for this one.
echo "if (performance.getEntriesByType('navigation')[0].type !== 'reload') location.reload();" >"$page/start.js"
{
    printf '\xef\xbb\xbf' # UTF-8, whatever the server says
    sed "s/@BYTES@/$bytes/; /@SCRIPTS@/,\$d" "$sources/index.html"
    scripts
    sed '1,/@SCRIPTS@/d' "$sources/index.html"
} >"$page/index.html"
