# Tests pull requests. The runs on main fill the compiler cache that they start from.
name: test
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: debian:12
    env:
      CCACHE_DIR: /var/cache/logquake-ccache
      CCACHE_MAXSIZE: 2G
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git zstd
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}  # lint starts at the commit in .ci/linted
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache@v6
        with:
          path: /var/cache/logquake-ccache
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - uses: mamba-org/setup-micromamba@v3  # for GCC 16 and CMake 4.4
        with: {init-shell: none}
      - uses: actions/setup-python@v7
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: '25'}
      - uses: actions/setup-node@v7
        with: {node-version: '26'}
      - uses: actions/setup-go@v6
        with: {go-version: '1.27'}
      - run: .ci/run
