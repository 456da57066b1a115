# Runs the Action of this checkout, as a user's workflow does.
name: action
on: workflow_dispatch
permissions:
  contents: read
jobs:
  hunt:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3  # for GCC 16 and CMake 4.4
        with: {init-shell: none}
      - uses: ./
        with:
          scenario: users-table-to-replica
          seeds: 1..20
