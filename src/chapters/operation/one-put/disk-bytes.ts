// Measures where the bytes of a write go, in a cluster whose stores have the size `LARGE`. It loads
// the rows, and then updates random ones at the example shop's rate, each in its own transaction.

import { databaseWorld, FIRST_CLIENT, Random, type WorldEvent } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import { KEY_BYTES, LARGE, shuffled } from '../../../systems/store/large.ts';

export const UPDATES = 100_000;
const WRITES_PER_SECOND = 5000;
/** A simulated client appends a unique tag of this length to each value. */
const TAG_BYTES = 18;
const VALUE = 'x'.repeat(LARGE.rowBytes - KEY_BYTES - TAG_BYTES);

/** `other` is mostly the coordinators' snapshots. */
type Purpose = 'raftLog' | 'storeLog' | 'table' | 'other';

const PURPOSE_BY_SUFFIX: Readonly<Record<string, Purpose>> = {
  rft: 'raftLog',
  wal: 'storeLog',
  sst: 'table',
};

/** Returns the bytes that the six servers together append to their files for each update. */
export function measureDiskBytes(): Record<Purpose, number> {
  const bytes = { raftLog: 0, storeLog: 0, table: 0, other: 0 };
  let commits = 0;
  let isLoaded = false;
  const trace = (event: WorldEvent): void => {
    if (!isLoaded) return;
    if (event.type === 'transaction.end' && event.outcome === 'committed') commits++;
    if (event.type === 'file.append')
      bytes[PURPOSE_BY_SUFFIX[event.file.split('.').at(-1)!] ?? 'other'] += event.bytes.length;
  };
  const world = databaseWorld({ seed: 1, traceFiles: true, server: { store: LARGE.store }, trace });
  const put = (row: number): void => {
    const command = { run: 'put', key: String(row).padStart(KEY_BYTES, '0'), value: VALUE };
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    world.run(ms(1000) / WRITES_PER_SECOND);
  };
  const random = new Random(1);
  world.run(ms(1000));
  for (const row of shuffled(LARGE.keys, random)) put(row);
  isLoaded = true;
  for (let done = 0; done < UPDATES; done++) put(random.below(LARGE.keys));
  for (const purpose of Object.keys(bytes) as Purpose[])
    bytes[purpose] = Math.round(bytes[purpose] / commits);
  return bytes;
}
