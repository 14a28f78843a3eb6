#!/usr/bin/env bash
# static_libzip.sh FOLDER: builds FOLDER/lib/libzip.a from Debian's source package, because libzip-dev has no static
# library. Run by HalabPortable.cmake.
set -euo pipefail
cache=$(realpath -m "$1")
cd "$(dirname "${BASH_SOURCE[0]}")/.."
source cmake/setup.sh
source cmake/fetch_source.sh

fetch_source libzip
cmake -G Ninja -S "$cache/sources/libzip" -B "$cache/build" -DBUILD_{SHARED_LIBS,TOOLS,REGRESS,OSSFUZZ,EXAMPLES,DOC}=OFF \
    -DENABLE_{COMMONCRYPTO,GNUTLS,MBEDTLS,OPENSSL,WINDOWS_CRYPTO,BZIP2,LZMA,ZSTD}=OFF -D CMAKE_INSTALL_LIBDIR=lib \
    -D CMAKE_BUILD_TYPE=Release -D CMAKE_POSITION_INDEPENDENT_CODE=ON -D CMAKE_INSTALL_PREFIX="$cache" >/dev/null
ninja -C "$cache/build" --quiet install
