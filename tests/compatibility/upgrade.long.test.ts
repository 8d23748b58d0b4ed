// Runs released source against this version: the servers of older releases, and browser tabs.

import { expect, test } from 'vitest';
import { checkOut, ROOT } from './checkout.ts';
import { readFixture, releasesWith } from './fixtures.ts';
import { recordTabs } from './record-tabs.ts';
import { upgradeAndRollBack } from './rolling-upgrade.ts';

test.for(['f130a809', '917b23dc', 'e2ddbb87', '53801935', '752fe175', '9ec5d873', '11223b8'])(
  'a rolling upgrade from %s serves old and new clients at every step',
  (release, context) => upgradeAndRollBack(checkOut(release, context)),
);

test.for(['076d6d44', 'f130a809', '917b23dc', 'e2ddbb87', '53801935', '752fe175'])(
  'a cluster of %s on log servers is upgraded in the same way',
  (release, context) => upgradeAndRollBack(checkOut(release, context), { hasLogServers: true }),
);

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
