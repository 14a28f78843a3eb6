# Debian 12 has none of these versions, so they come from conda-forge. The libraries stay Debian's.
name: Toolchain
description: Installs GCC 16, CMake 4.4 and Node.js 26.
runs:
  using: composite
  steps:
    - shell: bash
      run: apt-get install -y -qq bzip2 curl libc6-dev
    - uses: mamba-org/setup-micromamba@v2
      with:
        environment-name: toolchain
        create-args: --override-channels --channel conda-forge gxx=16 cmake=4.4 nodejs=26
        micromamba-root-path: /opt/conda
        init-shell: none
    - shell: bash
      run: |
        tools=/opt/conda/envs/toolchain
        ln -s $tools/bin/{cmake,ctest,cpack,node,npm} /usr/local/bin
        for name in gcc g++ cc c++; do
          printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' "$tools/bin/$name" >/usr/local/bin/$name
          chmod +x /usr/local/bin/$name
        done
        mkdir /opt/gcc-runtime && ln -s $tools/lib/lib{stdc++,gcc_s}.so.* /opt/gcc-runtime
        echo /opt/gcc-runtime >/etc/ld.so.conf.d/00-gcc.conf && ldconfig
