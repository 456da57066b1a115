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
      - uses: actions/checkout@v4
      - uses: ./
        with:
          scenario: users-table-to-replica
          seeds: 1..20
