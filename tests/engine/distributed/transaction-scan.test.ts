// Scans in a simulated client's transaction: the limits that it sends, and the entries it returns.

import { expect, test } from 'vitest';
import { text, utf8 } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { DatabaseClient } from '../../../engine/distributed/client/database-client.ts';
import { rethrow, runSteps } from '../../../engine/distributed/client/steps.ts';
import { SteppedTransaction } from '../../../engine/distributed/client/transaction.ts';
import type { DatabaseMessage } from '../../../engine/distributed/messages.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { ALL_KEYS, MOMENT } from './scripted-servers.ts';

const KEYS = Array.from({ length: 2500 }, (_, i) => `${i}`.padStart(4, '0'));

/** Responds as a cluster with one range that holds `KEYS`. */
function responseTo(message: DatabaseMessage): DatabaseMessage {
  const { type, request } = message;
  if (type === 'begin') return { type: 'begun', request, ...MOMENT };
  const places = [{ server: 11, node: 11, serves: true }];
  if (type !== 'read') return { type: 'located', request, ...ALL_KEYS, changed: 1, places };
  const { start, end, reverse, limit } = message;
  const keys = KEYS.filter((key) => key >= text(start) && (end === undefined || key < text(end)));
  if (reverse) keys.reverse();
  const page = new Batch();
  for (const key of keys.slice(0, limit)) page.put(utf8(key), utf8('value'));
  return { type: 'page', request, outcome: 'ok', more: keys.length > limit, entries: page.bytes };
}

/** Returns the keys that a scan finds, and the limit of each read that it sends. */
function scan(options: { limit?: number; reverse?: boolean }, write?: (writes: Batch) => void) {
  const sent: [number, DatabaseMessage][] = [];
  const client = new DatabaseClient({ coordinators: [1] }, new Random(1), {
    send: (to, message) => sent.push([to, message]),
  });
  const tx = new SteppedTransaction(client);
  write?.(tx.writes);
  const keys: string[] = [];
  runSteps(
    tx.scan(ALL_KEYS, options),
    (entries) => keys.push(...entries.map(([key]) => text(key))),
    rethrow,
  );
  client.work(0);
  for (const [to, message] of sent) {
    client.receive(0, to, responseTo(message));
    client.work(0);
  }
  const limits = sent.flatMap(([, message]) => (message.type === 'read' ? [message.limit] : []));
  return { keys, limits };
}

test('a scan requests no more entries than its limit', () => {
  expect(scan({ limit: 2 })).toEqual({ keys: ['0000', '0001'], limits: [2] });
  expect(scan({ limit: 1, reverse: true })).toEqual({ keys: ['2499'], limits: [1] });
  expect(scan({ limit: 0 })).toEqual({ keys: [], limits: [] });
});

test("a scan requests enough entries to make up for the transaction's deletes", () => {
  const { keys, limits } = scan({ limit: 2 }, (writes) => writes.delete(utf8('0000')));
  expect({ keys, limits }).toEqual({ keys: ['0001', '0002'], limits: [3] });
  const afterRange = scan({ limit: 1 }, (writes) => writes.deleteRange(utf8('0'), utf8('2')));
  expect(afterRange.keys).toEqual(['2000']);
});

test('a scan continues after a full page', () => {
  expect(scan({ limit: 1200 })).toEqual({ keys: KEYS.slice(0, 1200), limits: [1000, 200] });
  expect(scan({}).keys).toEqual(KEYS);
  expect(scan({ reverse: true }).keys).toEqual(KEYS.toReversed());
});
