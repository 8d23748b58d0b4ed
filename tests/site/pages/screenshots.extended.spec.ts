// Takes screenshots of every figure for manual review: in its initial state, in the middle and at
// the end of its run, at both widths, in the dark and light themes.
//
//     SCREENSHOTS=all npx playwright test screenshots

import { test } from '@playwright/test';
import { builtPages, readToTheEnd, THEMES, useTheme } from '../../support/browser/pages.ts';
import { photograph } from '../../support/browser/screenshots.ts';

const wanted = process.env.SCREENSHOTS === 'all';

for (const { path, name } of builtPages().filter((page) => wanted && page.hasFigures)) {
  for (const theme of THEMES) {
    test(`${name}, ${theme}: takes screenshots of its figures`, { tag: '@phone' }, async ({
      page,
    }) => {
      await useTheme(page, theme);
      await page.goto(path);
      await readToTheEnd(page);
      await photograph(page, name, theme, ['poster', 'middle', 'end']);
    });
  }
}
