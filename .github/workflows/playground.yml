# Publishes the playground and the manual to GitHub Pages. Set Settings > Pages > Source to "GitHub Actions" first.
# It runs on the default branch, because the environment github-pages refuses tags unless a rule allows them.
name: playground
on:
  push:
    branches: [main]
    paths: [CHANGELOG.md, docs/**, .github/workflows/playground.yml]
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: playground
jobs:
  settings:
    runs-on: ubuntu-latest
    permissions:
      pages: read
    steps:
      - name: Check the source of GitHub Pages
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          [ "$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .build_type)" = workflow ] && exit 0
          echo '::error::Set Settings > Pages > Source to "GitHub Actions", and run this workflow again.'
          exit 1
  build:
    needs: settings
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container:
      image: debian:12
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git maven
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with: {init-shell: none}
      - uses: actions/setup-python@v7  # These two build the manual.
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: '25'}
      - run: ./playground
      - uses: actions/upload-pages-artifact@v5
        with: {path: build/site}
  publish:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
