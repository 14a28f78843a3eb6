# The checks that every change must pass. The tests create network and mount namespaces, hence --privileged.
name: Tests
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  stage:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: [format, lint, compile, native, gcc, web, oracle]
    runs-on: ubuntu-24.04
    timeout-minutes: 120 # with empty caches, the web stage compiles Qt for WebAssembly
    container:
      image: debian:12
      options: --privileged
    env:
      CCACHE_DIR: /var/tmp/ccache
      CCACHE_MAXSIZE: 1G
      HALAB_ORIGINALS: /var/tmp/halab-originals
    steps:
      - name: Install git, and zstd for the caches
        run: apt-get update -qq && apt-get install -y -qq git ca-certificates zstd && git config --system safe.directory '*'
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the first three stages need the history to select their files
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - name: Cache the compiler's results
        if: matrix.stage != 'format' && matrix.stage != 'lint' && matrix.stage != 'compile'
        uses: actions/cache@v5
        with:
          path: |
            /var/tmp/ccache
            /var/tmp/halab-systems/trixie/ccache
          key: ccache-${{ matrix.stage }}-${{ github.sha }}
          restore-keys: ccache-${{ matrix.stage }}-
      - name: Cache Qt for WebAssembly
        if: matrix.stage == 'web'
        uses: actions/cache@v5
        with:
          path: |
            /var/tmp/halab-systems/trixie/halab/web/qt
            /var/tmp/halab-systems/trixie/halab/web/sources
          key: qt-wasm-${{ hashFiles('web/build.sh', 'cmake/fetch_source.sh') }}
      - name: Cache the real programs
        if: matrix.stage == 'web' || matrix.stage == 'oracle'
        uses: actions/cache@v5
        with:
          path: /var/tmp/halab-originals
          key: originals-${{ hashFiles('tests/support/originals.sh') }}
      - run: .ci/run ${{ matrix.stage }}
