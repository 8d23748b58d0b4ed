// The read versions of a simulated client's transaction, at each isolation level.

import { expect, test } from 'vitest';
import { text, utf8 } from '../../../engine/base/bytes.ts';
import type { DatabaseClient } from '../../../engine/distributed/client/database-client.ts';
import type { Steps } from '../../../engine/distributed/client/steps.ts';
import { SteppedTransaction } from '../../../engine/distributed/client/transaction.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { databaseWorld } from '../../../engine/sim/database/database-world.ts';
import { startOnClient } from '../../../engine/sim/workload/client-program.ts';
import { ALL_KEYS } from './scripted-servers.ts';

const KEY = utf8('key');

function onClient<T>(steps: (client: DatabaseClient) => Steps<T>): T | undefined {
  const world = databaseWorld({ seed: 1 });
  let result: T | undefined;
  world.run(600_000);
  startOnClient(world, FIRST_CLIENT, steps, (value) => (result = value));
  world.run(600_000);
  return result;
}

function* put(client: DatabaseClient, value: string): Steps<void> {
  const tx = new SteppedTransaction(client);
  tx.writes.put(KEY, utf8(value));
  yield* tx.commit();
}

test.for([
  ['serializable', ['1', '1', '1']],
  ['snapshot', ['1', '1', '1']],
  ['read committed', ['1', '2', '3']],
] as const)('%s: reads between three commits return %j', ([isolation, expected]) => {
  let begins = 0;
  const seen = onClient(function* (client) {
    const tx = new SteppedTransaction(client, isolation);
    tx.onBegun = () => begins++;
    yield* put(client, '1');
    const first = yield* tx.get(KEY);
    yield* put(client, '2');
    const second = yield* tx.get(KEY);
    yield* put(client, '3');
    return [first!, second!, (yield* tx.scan(ALL_KEYS))[0]![1]].map(text);
  });
  expect(seen).toEqual(expected);
  expect(begins).toBe(1);
});

test('read committed validates an explicit read conflict from its first read', () => {
  const decision = onClient(function* (client) {
    const tx = new SteppedTransaction(client, 'read committed');
    yield* tx.get(KEY);
    tx.state.addRead(ALL_KEYS);
    yield* put(client, '1');
    yield* tx.get(utf8('other'));
    tx.writes.put(KEY, utf8('2'));
    return yield* tx.commit();
  });
  expect(decision?.outcome).toBe('conflict');
});
