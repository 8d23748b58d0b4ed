# Runs the tests each week on the systems that site.yml does not cover.
# In a private repository, where minutes are limited, it runs only by hand (docs/hosting.md).
name: platforms

on:
  schedule:
    - cron: "41 4 * * 0"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: platforms-${{ github.ref }}

jobs:
  system:
    if: github.event.repository.visibility == 'public' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        os: [macos-26, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash # npm scripts still use the system's shell
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test
      - run: npm run check
        if: ${{ !cancelled() }}
      - name: Run the slower tests of the same files
        if: ${{ !cancelled() }}
        run: TEST_TIER=extended npx vitest run --exclude '**/*.extended.*'
      - name: Check that the recorded results are the same on this system
        if: ${{ !cancelled() }}
        run: npm test -- tests/site/chapters/recorded.extended.test.ts
      - name: Test npm start and the installed package
        if: ${{ !cancelled() }}
        run: npx vitest run tests/scripts/start tests/package/runtimes
      - name: Upload the results of failed tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.os }}
          path: test-results
          if-no-files-found: ignore

  # Unlike the runner, this image has neither a browser nor a browser's system libraries.
  container:
    if: github.event.repository.visibility == 'public' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container:
      image: node:26-bookworm
      options: --init --memory 4g --memory-swap 4g
    steps:
      - uses: actions/checkout@v7
      - name: Let git read the checkout, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: npm test
