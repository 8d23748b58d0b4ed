// Checks the transfers that tabs make with bank.ts.

import type { Page } from 'playwright';
import { expect } from 'vitest';
import type { Outcomes } from './bank.ts';

/** Waits until a tab has made a few more transfers. */
export async function progress(tab: Page): Promise<void> {
  const count = () => tab.evaluate(() => bank.outcomes.acknowledged.length);
  const before = await count();
  await expect.poll(count).toBeGreaterThan(before + 5);
}

/** Stops the tabs, and checks their outcomes and those of dead tabs against the database. */
export async function audit(tabs: Page[], ofDeadTabs: Outcomes[]): Promise<void> {
  const stopped = await Promise.all(tabs.map((tab) => tab.evaluate(() => bank.stop())));
  const outcomes = [...ofDeadTabs, ...stopped];
  expect(outcomes.flatMap(({ problems }) => problems)).toEqual([]);
  const applied = await tabs[0]!.evaluate(() => bank.applied());
  const acknowledged = outcomes.flatMap((one) => one.acknowledged);
  expect(acknowledged.filter((id) => !(id in applied))).toEqual([]);
  expect(new Set(Object.values(applied))).toEqual(new Set([1]));
  const accounts = await tabs[0]!.evaluate(() => bank.db.scan({ prefix: 'account/' }).all());
  for (const tab of tabs)
    await expect.poll(() => tab.evaluate(() => bank.accounts)).toEqual(accounts);
  expect(await tabs[0]!.evaluate(async () => (await bank.db.verify()).problems)).toEqual([]);
}
