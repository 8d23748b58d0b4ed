# Runs the extended suite and every slice of its long stages on Linux, each part in its own job
# (docs/testing.md). Publishing the site does not depend on these jobs.
name: extended

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: extended-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    strategy:
      fail-fast: false
      max-parallel: 8 # leaves runners for the site workflow
      matrix:
        stages:
          - setup-extended sync example-types unit-tagged unit-extended
          - setup-extended build e2e-extended
          - --long-only --slice=1
          - --long-only --slice=2
          - --long-only --slice=3
          - --long-only --slice=4
          - --long-only --slice=5
          - --long-only --slice=6
          - --long-only --slice=7
          - --long-only --slice=8
          - --long-only --slice=9
          - --long-only --slice=10
          - --long-only --slice=11
          - --long-only --slice=12
          - --long-only --slice=13
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the upgrade tests run earlier releases
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: Allow the user namespaces that the full-disk test and WebKit use
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm test -- --strict ${{ matrix.stages }}
      - name: Upload the results of failed tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ strategy.job-index }}
          path: test-results
          if-no-files-found: ignore
