// Measures the longest gap between a client's acknowledged writes while the owner stops.
//
//     node bench/browser/takeover.ts [ROUNDS] [PATTERN]     for example: 9 'opfs (close|crash)'

import { FAULTS, openTabs, startBrowser } from '../../tests/engine/api/tabs/tabs.ts';

const rounds = Number(process.argv[2] ?? 5);
const pattern = new RegExp(process.argv[3] ?? '');
const browser = await startBrowser();
for (const storage of ['opfs', 'idb'] as const) {
  for (const [name, fault] of Object.entries(FAULTS)) {
    if (!pattern.test(`${storage} ${name}`)) continue;
    const gapsMs: number[] = [];
    for (let round = 0; round < rounds; round++) {
      const site = await browser.newSite();
      const [owner, client] = await openTabs(site, 2, storage);
      const longestGapMs = client.evaluate(async () => {
        let longest = 0;
        let last = performance.now();
        while (bank.db.runsIn === 'another tab') {
          await bank.db.add('writes', 1).then(
            () => {
              longest = Math.max(longest, performance.now() - last);
              last = performance.now();
            },
            () => {},
          );
        }
        return longest;
      });
      await fault(owner);
      gapsMs.push(Math.round(await longestGapMs));
      await site.close();
    }
    gapsMs.sort((a, b) => a - b);
    console.log(`${storage} ${name}: median ${gapsMs[rounds >> 1]} ms, max ${gapsMs.at(-1)} ms`);
  }
}
await browser.close();
