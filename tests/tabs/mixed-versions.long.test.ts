// Tabs of this release and of the previous one share a database, as they do after a deployment.

import { test } from 'vitest';
import { checkOut } from '../released/checkout.ts';
import { audit, progress } from './audit.ts';
import type { Outcomes } from './bank.ts';
import { FAULTS, openBank, startBrowser } from './tabs.ts';

test.for(['opfs', 'idb'] as const)(
  'owners of both versions take turns on %s',
  async (storage, context) => {
    const browser = await startBrowser(checkOut('9ec5d873', context));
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
