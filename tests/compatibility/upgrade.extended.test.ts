// Upgrades a cluster from the latest release. upgrade.long.test.ts covers the older ones.

import { test } from 'vitest';
import { checkOut } from './checkout.ts';
import { upgrade } from './rolling-upgrade.ts';

test('a rolling upgrade from 0165111b serves old and new clients at every step', async (context) => {
  await upgrade(checkOut('0165111b', context));
});
