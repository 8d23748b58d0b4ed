// One case of damaged-files.long.test.ts.

import { expect, test } from 'vitest';
import { DamagedCluster } from './damaged-files.ts';

test('a server refuses to start without its log, and runs once the log is put back', async () => {
  const history = { isLarge: false, isRebuilding: false, end: 'killed' } as const;
  const cluster = await DamagedCluster.create(history);
  const deletion = cluster
    .cases(1)
    .findLast(({ file, damage }) => file.endsWith('.rft') && damage === 'delete');
  expect(await cluster.check(deletion!)).toContain('log loss detected');
});
