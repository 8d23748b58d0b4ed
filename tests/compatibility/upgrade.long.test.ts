// Runs the servers of older releases against this version.

import { test } from 'vitest';
import { checkOut } from './checkout.ts';
import { upgrade } from './rolling-upgrade.ts';

test.for(['f130a809', '917b23dc', 'e2ddbb87', '53801935', '752fe175', '9ec5d873', '11223b8'])(
  'a rolling upgrade from %s serves old and new clients at every step',
  (release, context) => upgrade(checkOut(release, context)),
);
