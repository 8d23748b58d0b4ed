# Runs every tier on Linux each week, with a job for each shard and one for MySQL (docs/testing.md).
# In a private repository, where minutes are limited, it runs only by hand (docs/hosting.md).
name: extended

on:
  schedule:
    - cron: "23 4 * * 6"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: extended-${{ github.ref }}

jobs:
  test:
    if: github.event.repository.visibility == 'public' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      max-parallel: 8 # leaves runners for the site workflow
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the upgrade tests run earlier releases
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Allow the user namespaces that the full-disk test and WebKit use
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm test -- --strict --tier=long --shard=${{ matrix.shard }}/${{ strategy.job-total }}
      - name: Upload the results of failed tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ strategy.job-index }}
          path: test-results
          if-no-files-found: ignore

  mysql:
    if: github.event.repository.visibility == 'public' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Install MySQL
        run: >-
          "$CONDA/bin/conda" create --yes --prefix "$RUNNER_TEMP/mysql"
          --override-channels --channel conda-forge mysql-server=8.4 mysql-client=8.4
      - run: MYSQL_BIN="$RUNNER_TEMP/mysql/bin" npm test -- --tier=long tests/advice/mysql
