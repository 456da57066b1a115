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
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git npm zstd
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}  # lint starts at the commit in .ci/linted
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache@v4
        with:
          path: /var/cache/logquake-ccache
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - run: .ci/run
