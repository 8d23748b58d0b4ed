// Runs the browser tabs of older releases against this version.

import { expect, test } from 'vitest';
import { checkOut, ROOT } from './checkout.ts';
import { readFixture, releasesWith } from './fixtures.ts';
import { recordTabs } from './record-tabs.ts';

const TABS = releasesWith('tabs.json').flatMap((release) =>
  ['owner', 'client'].map((role) => ({ release, role })),
);

test.for(TABS)(
  'a real tab of $release is the $role for a tab of this version',
  async ({ release, role }, context) => {
    const checkouts = { owner: ROOT, client: ROOT, [role]: checkOut(release, context) };
    const { opfs, idb } = await recordTabs(checkouts);
    const recorded = readFixture(release, 'tabs.json');
    expect(opfs.results).toEqual(recorded.opfs.results);
    expect(idb.results).toEqual(recorded.idb.results);
  },
);
