# The checks that take too long for every change. The tests create network namespaces, hence --privileged.
name: Scheduled checks
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  check:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          # Two tests limit the processor time, which the sanitizers multiply.
          - {name: sanitizers, command: "./test.sh --preset=asan -L 'quick|slow' -E 'app.(expression_heavy|large_answers)'"}
          - {name: fuzzing, command: tests/fuzz/run.sh 120}
          - {name: thorough, command: .ci/run --thorough}
          # The released programs are compiled by GCC, whose optimiser finds further warnings.
          - {name: release-build, command: "./test.sh --preset=release -L 'quick|slow'"}
          - {name: install-build, command: "./test.sh --preset=install -L 'quick|slow'"}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: debian:12
      options: --privileged
    env:
      HALAB_EXPECTED_SKIPS: '^no (vectors|schemas|chart)' # these are not part of the project
    steps:
      - name: Install git
        run: apt-get update -qq && apt-get install -y -qq git ca-certificates && git config --system safe.directory '*'
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # for .ci/lint
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: ${{ matrix.command }}
      - name: Keep the logs and the failing inputs
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.name }}
          path: |
            build/*/Testing/results.log
            build/fuzz/found
            build/fuzz/log
