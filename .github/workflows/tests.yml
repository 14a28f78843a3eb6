# What every change has to pass. The tests make networks and mounts of their own, hence --privileged.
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
    timeout-minutes: 150 # Qt for WebAssembly is compiled here, too
    container:
      image: debian:12
      options: --privileged
    steps:
      - name: Install git
        run: apt-get update -qq && apt-get install -y -qq git ca-certificates && git config --system safe.directory '*'
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the lint asks which files are new since the first release
          persist-credentials: false
      - run: .ci/run
