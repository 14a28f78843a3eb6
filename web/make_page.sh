#!/usr/bin/env bash
# Lays out the page from the compiled program and the files of web/page. The last step of web/build.sh.
#
#   web/make_page.sh PROGRAM_FOLDER PAGE_FOLDER
#
# The large files are compressed, and start.js unpacks them: so any server will do, and none has to be set up for it.
set -euo pipefail
project=$(dirname "${BASH_SOURCE[0]}")/..
program=$1 page=$2 bytes=0

for file in halab.wasm halab.data; do
    gzip -9 -n -c "$program/$file" >"$page/$file.gz"
    bytes=$((bytes + $(stat -c %s "$page/$file.gz")))
done
cp "$project"/web/page/*.js "$program"/{halab,qtloader}.js "$page"
cp "$project/resources/desktop/icons/256.png" "$page/icon.png"
sed "s/@BYTES@/$bytes/" "$project/web/page/index.html" >"$page/index.html"
