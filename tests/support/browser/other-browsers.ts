// The tests that Firefox and WebKit have in common. Playwright drives neither of them.

import { expect, test } from '@playwright/test';
import { challengeLinks, hashOfWin } from './challenge-links.ts';
import { EDITABLE_PAGE, errorOfEdit, STORAGE_EDIT, STORAGE_REFUSED } from './edit-report.ts';
import { figureHashes } from './figure-hashes.ts';
import { hashOfFigure, statusOfPostgres, unrecordedSqliteLinks } from './other-databases.ts';
import { builtPages } from './pages.ts';
import { resultsOfSamples } from './samples.ts';
import { hashedFigures, nodeHash } from './scenario-hashes.ts';

interface Tab {
  goto(url: string): Promise<unknown>;
  // biome-ignore lint/suspicious/noExplicitAny: the two drivers' signatures have no common type
  evaluate(run: (...args: any[]) => unknown, ...args: any[]): Promise<any>;
}

const LONG = { tag: '@long' };

/** @param tab returns the browser's tab, while a test runs */
export function testTheSite(browser: 'Firefox' | 'WebKit', tab: () => Tab): void {
  test(`${browser}: the link of every challenge replays its loss`, LONG, async ({ baseURL }) => {
    for (const { path, hash } of challengeLinks()) {
      await tab().goto(`${baseURL}${path}`);
      expect(await tab().evaluate(hashOfWin), path).toBe(hash);
    }
  });

  test(
    `${browser}: an edit runs, and cannot open the site’s databases`,
    LONG,
    async ({ baseURL }) => {
      await tab().goto(`${baseURL}${EDITABLE_PAGE}`);
      expect(await tab().evaluate(errorOfEdit, STORAGE_EDIT)).toMatch(STORAGE_REFUSED);
    },
  );

  for (const { path, name } of builtPages().filter(({ hasFigures }) => hasFigures))
    test(
      `${browser}: ${name}: every figure runs and has the same trace hash as in Node`,
      LONG,
      async ({ baseURL }) => {
        await tab().goto(`${baseURL}${path}`);
        const hashes = await tab().evaluate(figureHashes);
        expect(hashes).not.toEqual([]);
        for (const [id, hash] of hashes) {
          expect(hash, `${id}: a trace hash`).toMatch(/^[0-9a-f]+$/);
          if (hashedFigures.has(id)) expect(hash, id).toBe(nodeHash(id));
        }
      },
    );

  test(`${browser}: SQLite gives the same events as in Node`, LONG, async ({ baseURL }) => {
    for (const { id, path, hash } of await unrecordedSqliteLinks()) {
      await tab().goto('about:blank'); // a link that differs only in its fragment would not load the page
      await tab().goto(`${baseURL}${path}`);
      const hashOf = () => tab().evaluate(hashOfFigure, id);
      await expect.poll(hashOf, { message: id, timeout: 100_000 }).toBe(hash);
    }
  });

  test(`${browser}: PostgreSQL starts and runs a statement`, LONG, async ({ baseURL }) => {
    await tab().goto(`${baseURL}sql/vacuum/`);
    expect(await tab().evaluate(statusOfPostgres)).toContain('UPDATE 1');
  });

  test(`${browser}: the Run buttons of the Console page show their results`, async ({
    baseURL,
  }) => {
    await tab().goto(`${baseURL}reference/console/`);
    const shown: string[] = await tab().evaluate(resultsOfSamples);
    expect(shown.filter((line) => line.startsWith('error'))).toEqual([]);
    expect(shown).toEqual(expect.arrayContaining(["result 'deep orange'", "result '400'"]));
  });
}
