# Hunts seeds and client cases that no test has seen. The tests themselves always use the same ones.
# It also runs the tests that take too long for a pull request.
name: fresh-seeds
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  hunt:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    container:
      image: debian:12
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git maven
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}  # lint starts at the commit in .ci/linted
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v3  # for GCC 16 and CMake 4.4
        with: {init-shell: none}
      - uses: actions/setup-python@v7
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: '25'}
      - uses: actions/setup-node@v7
        with: {node-version: '26'}
      - uses: actions/setup-go@v6
        with: {go-version: '1.27'}
      - run: ./quickstart
      - run: .ci/hunt-swarms
      - run: ./check --conformance libraries
        if: ${{ !cancelled() }}
      - run: ./check --nightly
        if: ${{ !cancelled() }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with: {name: hunts, path: build/hunts}
