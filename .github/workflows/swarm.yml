# Runs every night: the swarm, the stress test and the property tests on new seeds, and all mutants.
# A swarm failure prints its seed and a command that reproduces it, and its shrunk run is uploaded.
# In a private repository, where minutes are limited, it runs only by hand (docs/hosting.md).
name: swarm

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: swarm
  cancel-in-progress: false

jobs:
  sweep:
    if: github.event.repository.visibility == 'public' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run setup
      - run: npm run sim -- --scenario all --seeds 20000 --from date --minutes 45 --shrink
      - name: Keep the runs that failed
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: swarm-failures
          path: .reports/sim-*.json
          include-hidden-files: true # .reports is one
          if-no-files-found: ignore

  check:
    if: github.event.repository.visibility == 'public' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        command:
          - PROPERTY_SEED=${{ github.run_number }} TEST_TIER=extended npx vitest run --exclude '**/*.extended.*'
          - npm run stress -- --from ${{ github.run_number }}000000 --minutes 30
          - npm test -- tests/engine/api/stress/mutants.long.test.ts
          - npm run sim:mutants
          - npm test -- tests/site/chapters/trial-mutants.long.test.ts
          - npm run workshop:mutants
          - npm run raft-workshop:mutants
          - npm run raft-workshop:mutants -- --correct
          - npm run raft-workshop:mutants -- --steps
          - npm run raft-workshop:mutants -- --sizes
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run setup
      - run: ${{ matrix.command }}
