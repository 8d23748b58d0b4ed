// Filtering at pull time must match the range map that was current when each commit was applied.

import { expect, test } from 'vitest';
import { concatBytes, EMPTY_BYTES } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { ownEntries } from '../../../engine/distributed/coordinator/own-writes.ts';
import { snapshotOf, stateFrom } from '../../../engine/distributed/coordinator/snapshot.ts';
import { CoordinatorState } from '../../../engine/distributed/coordinator/state.ts';
import type { TailWrites } from '../../../engine/distributed/coordinator/tail.ts';
import type { LogRecord } from '../../../engine/distributed/records.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { type KeySpan, successor } from '../../../engine/lsm/key-span.ts';

const SERVERS = [1, 2, 3, 4, 5];
const SESSION = 7;

type Write = KeySpan & { readonly kind: 'put' | 'delete' | 'range' };

function randomWrite(random: Random): Write {
  const first = random.below(12);
  const start = Uint8Array.of(first);
  const kind = random.pick(['put', 'delete', 'range'] as const);
  if (kind !== 'range') return { kind, start, end: successor(start) };
  return { kind, start, end: random.pick([undefined, Uint8Array.of(first + 1 + random.below(5))]) };
}

function encode(writes: readonly Write[]): TailWrites {
  const batch = new Batch();
  for (const { kind, start, end } of writes)
    if (kind === 'put') batch.put(start, start);
    else if (kind === 'delete') batch.delete(start);
    else batch.deleteRange(start, end ?? successor(start));
  return { batch: batch.bytes, openEnded: writes.flatMap(({ end }, i) => (end ? [] : [i])) };
}

function randomChange(random: Random, { map }: CoordinatorState): LogRecord {
  const { start, changed: basedOn, replicas } = random.pick(map.ranges);
  const { server, joined } = replicas.find(({ serves }) => !serves) ?? random.pick(replicas);
  return random.pick<LogRecord>([
    { type: 'split', at: Uint8Array.of(random.below(12)), basedOn },
    { type: 'merge', at: start, leftBasedOn: map.before(start)!.changed, rightBasedOn: basedOn },
    { type: 'join', start, basedOn, server: random.pick(SERVERS), replaces: server },
    { type: 'serve', start, server, joined },
    { type: 'leave', start, basedOn, server },
  ]);
}

test.each([1, 2, 3, 4])('each server receives exactly its own writes (seed %i)', (seed) => {
  const random = new Random(seed);
  const state = new CoordinatorState();
  const apply = (record: LogRecord) => state.apply(record, state.version + 1, 0);
  for (const node of SERVERS) apply({ type: 'enlist', node, nonce: 0 });
  apply({ type: 'found', servers: [1, 2, 3] });
  apply({ type: 'open' });
  const expected = new Map<number, TailWrites[]>(SERVERS.map((server) => [server, []]));
  for (let request = 1; request <= 60; request++) {
    for (let i = 0; i < 3; i++) apply(randomChange(random, state));
    const writes = Array.from({ length: 4 }, () => randomWrite(random));
    const { batch, openEnded } = encode(writes);
    const blind = { readVersion: 0, reads: EMPTY_BYTES, touched: EMPTY_BYTES, stamps: [] };
    apply({ ...blind, type: 'commit', session: SESSION, request, openEnded, writes: batch });
    for (const [server, commits] of expected) {
      const own = writes.filter((write) => {
        const holders = new Set<number>();
        state.map.serversOf(write, holders);
        return holders.has(server);
      });
      if (own.length > 0) commits.push(encode(own));
    }
  }
  const snapshot = concatBytes(...{ [Symbol.iterator]: () => snapshotOf(state, 0) });
  for (const source of [state, stateFrom(snapshot).state])
    for (const [server, commits] of expected) {
      const { entries } = source.tail.after(0, server, source.version, 1 << 20);
      const received = ownEntries(source, server, entries).flatMap(({ writes }) => writes ?? []);
      expect(received).toEqual(commits);
    }
});
