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
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 150 # includes compiling Qt for WebAssembly
    container:
      image: debian:12
      options: --privileged
    steps:
      - name: Install git
        run: apt-get update -qq && apt-get install -y -qq git ca-certificates && git config --system safe.directory '*'
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # .ci/lint needs the history to find the files added since the first release
          persist-credentials: false
      - run: .ci/run
