// Playwright's `test`, with the project's fixtures.

import { test as base, expect, type Page } from '@playwright/test';
import { watchForTrouble } from './pages.ts';

export const test = base.extend<{ watched: Page }>({
  /** The test's page, on which an error or a failed request fails the test. */
  async watched({ page }, use) {
    const trouble = watchForTrouble(page);
    await use(page);
    expect(trouble).toEqual([]);
  },
});
