// A server that had a secret does not start without one.

import { statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { planCluster } from '../../../cli/local-cluster-plan.ts';
import { Servers } from './servers.ts';

test('a restart needs a secret, until it is removed', { tags: 'extended' }, async () => {
  const servers = await Servers.create();
  const restart = (options = {}) => servers.start('a', options).then((server) => server.stop());
  await restart({ listen: servers.ports[0] });
  for (const secret of ['the first secret of this server', 'the second secret of this server']) {
    await restart({ secret });
    await expect(restart()).rejects.toThrow('was last started with a secret');
  }
  await expect(planCluster(servers.root)).rejects.toThrow('has a secret');
  await restart({ removeSecret: true });
  await restart();
  await expect(planCluster(servers.root, [1])).rejects.toThrow('omit --port');
  if (process.platform !== 'win32') expect(statSync(servers.path('a')).mode & 0o777).toBe(0o700);
});
