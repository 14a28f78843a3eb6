# On a tag such as v1.4.0: runs the tests, attaches the output of release.sh to a release, and publishes the web build.
name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  tests:
    uses: ./.github/workflows/tests.yml
  long-checks:
    uses: ./.github/workflows/scheduled.yml
  files:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    container:
      image: debian:12
      options: --privileged # the web build runs in a Debian 13 chroot
    steps:
      - name: Install git
        run: apt-get update -qq && apt-get install -y -qq git ca-certificates && git config --system safe.directory '*'
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: ./release.sh
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: build/dist
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/web/page
  attach:
    needs: [tests, long-checks, files]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - name: Attach the files, if the tag is their version
        run: test -f "halab-${GITHUB_REF_NAME#v}.tar.gz" && gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes ./*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
  page:
    needs: attach
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - id: publish
        uses: actions/deploy-pages@v5
