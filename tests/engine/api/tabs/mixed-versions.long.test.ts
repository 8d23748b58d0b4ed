// Tabs of this release and of an earlier one share a database, as they do after a deployment.

import { test } from 'vitest';
import { checkOut } from '../../../compatibility/checkout.ts';
import { releasesWith } from '../../../compatibility/fixtures.ts';
import { audit, progress } from './audit.ts';
import type { Outcomes } from './bank.ts';
import { FAULTS, openBank, startBrowser } from './tabs.ts';

const CASES = releasesWith('tabs.json').flatMap((release) =>
  (['opfs', 'idb'] as const).map((storage) => ({ release, storage })),
);

test.for(CASES)(
  'owners of $release and of this version take turns on $storage',
  async ({ release, storage }, context) => {
    const browser = await startBrowser(checkOut(release, context));
    context.onTestFinished(() => browser.close());
    const site = await browser.newSite();
    context.onTestFinished(() => site.close());
    const tabs = [];
    for (const [i, isOld] of [true, false, true, false, false, true].entries()) {
      const tab = await site.newTab(isOld);
      await openBank(tab, storage);
      await tab.evaluate((name) => bank.start(name), `${i}`);
      tabs.push(tab);
    }
    const ofDeadTabs: Outcomes[] = [];
    for (const fault of [FAULTS.close, FAULTS.crash, FAULTS.reload, FAULTS.close]) {
      for (const tab of tabs.slice(-2)) await progress(tab);
      const owner = tabs.shift()!;
      ofDeadTabs.push(await owner.evaluate(() => bank.outcomes));
      await fault(owner);
    }
    for (const tab of tabs) await progress(tab);
    await audit(tabs, ofDeadTabs);
  },
);
