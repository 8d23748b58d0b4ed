# Publishes a push to main to GitHub Pages once the `test` job and the build pass (docs/hosting.md).
# The other workflows run on a schedule, so that they do not delay the next deployment.
name: site

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      skip_tests:
        description: Publish without running the tests
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: site-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    if: ${{ !inputs.skip_tests }}
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    env:
      CHROME_BIN: "" # the runner sets it to its own Chrome, whose version changes
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the compatibility tests run earlier releases
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run setup
      - name: Install the Chromium that the Playwright package pins
        run: npx --no-install playwright install chromium
      - run: npm test
      - run: npm run check
      - name: Check the recorded results and the released data
        run: npm test -- --tier=extended --unit tests/site/chapters/recorded.extended.test.ts tests/compatibility
      - name: Upload the results of failed tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results
          path: test-results
          if-no-files-found: ignore

  # Finds the address of the site. If Pages is not enabled, there is none and nothing is published.
  pages:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      pages: read
    outputs:
      origin: ${{ steps.pages.outputs.origin }}
      base_path: ${{ steps.pages.outputs.base_path }}
    steps:
      - id: pages
        uses: actions/configure-pages@v6
        continue-on-error: true
      - if: steps.pages.outcome == 'failure'
        run: echo "::notice::The site was not published, because its Pages settings could not be read. To enable GitHub Pages, see docs/hosting.md."

  build:
    needs: pages
    if: needs.pages.outputs.origin != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # pages show when they were last changed
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run setup
      - run: npm run build
        env:
          SITE_URL: ${{ needs.pages.outputs.origin }}
          BASE_PATH: ${{ needs.pages.outputs.base_path }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
          retention-days: 7 # "Re-run failed jobs" publishes this artifact

  # A separate job, so that no installed package runs with permission to publish.
  deploy:
    needs: [test, build]
    if: >-
      !cancelled() && needs.build.result == 'success'
      && (needs.test.result == 'success' || inputs.skip_tests)
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
