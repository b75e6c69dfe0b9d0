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
    timeout-minutes: 30
    # .ci/run installs Debian packages, and the package check needs root and mount namespaces.
    container:
      image: node:26-bookworm
      options: --privileged --init
    strategy:
      fail-fast: false
      matrix:
        # nightly.yml runs the files that these stages leave out.
        job:
          - { stage: checks }
          - { stage: test }
          - { stage: tarball }
          - { stage: scenarios, shard: 1/3 }
          - { stage: scenarios, shard: 2/3 }
          - { stage: scenarios, shard: 3/3 }
          - { stage: e2e, shard: 1/2 }
          - { stage: e2e, shard: 2/2 }
          - { stage: postgresql }
          - { stage: external }
          - { stage: package }
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory '*'
      - name: Install ip, for the network namespace of the tests
        if: matrix.job.stage == 'test'
        run: apt-get update && apt-get install --yes --no-install-recommends iproute2
      - run: .ci/run ${{ matrix.job.stage }}
        env:
          SHARD: ${{ matrix.job.shard }}
          SCHEMA_BASE: ${{ github.event.pull_request.base.sha || github.event.before }}

  test-macos:
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: .ci/run test
