// Runs the servers of older releases against this version, on the commit path `log-servers`.

import { test } from 'vitest';
import { checkOut } from './checkout.ts';
import { upgrade } from './rolling-upgrade.ts';

test.for(['0165111b', 'f130a809', '917b23dc', 'e2ddbb87', '53801935', '752fe175'])(
  'a cluster of %s on log servers serves clients during a rolling upgrade',
  (release, context) => upgrade(checkOut(release, context), { hasLogServers: true }),
);
