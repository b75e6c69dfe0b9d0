name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        node: [22, 24]
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      # The runner image includes the other prerequisites.
      - run: sudo apt-get update && sudo apt-get install --yes pgbouncer nginx prometheus
      - run: .ci/run
        env:
          SCHEMA_BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
