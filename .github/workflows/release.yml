# A tag such as v0.5.0 makes a draft release with the files of .ci/release. A maintainer publishes it.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    container:
      image: debian:12
      options: --privileged  # the tests mount /proc in bare roots
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: The tag is the project's version
        run: grep -F "project(logquake VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - uses: mamba-org/setup-micromamba@v3  # for GCC 16 and CMake 4.4
        with: {init-shell: none}
      - uses: actions/setup-python@v7
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: '25'}
      - uses: actions/setup-node@v7
        with: {node-version: '26'}
      - uses: actions/setup-go@v6
        with: {go-version: '1.27'}
      - run: ./check --release
      - uses: actions/upload-artifact@v7
        with: {name: packages, path: build/packages}
  draft:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: {name: packages, path: packages}
      - run: gh release create "$GITHUB_REF_NAME" packages/* --repo "$GITHUB_REPOSITORY" --draft --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
