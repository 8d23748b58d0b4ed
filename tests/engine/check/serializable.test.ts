import { expect, test } from 'vitest';
import { checkSerializable } from '../../../engine/check/serializable.ts';
import {
  type Step,
  type TransactionRecord,
  toJsonLines,
} from '../../../engine/check/transaction-history.ts';

/**
 * A history in characters, a line a transaction: `ann 0-5 rx0 wx1`. `r` reads, `w` writes, `R` reads
 * a list, `a` appends, `s` scans (`sx-z:y1`); a value of `-` is nothing, and the end is `0-?` when it
 * is unknown, `0-5!` when it failed.
 */
function history(lines: string): TransactionRecord[] {
  return lines
    .trim()
    .split('\n')
    .map((line, id) => {
      const [client, times, ...steps] = line.trim().split(/\s+/) as [string, string, ...string[]];
      const [began, ended] = times.split('-') as [string, string];
      return {
        id,
        client,
        outcome: ended === '?' ? 'unknown' : ended.endsWith('!') ? 'failed' : 'ok',
        steps: steps.map(stepOf),
        beganOrder: Number(began),
        endedOrder: ended === '?' ? undefined : Number.parseInt(ended, 10),
      };
    });
}

function stepOf(text: string): Step {
  const [kind, key, rest] = [text[0], text[1] as string, text.slice(2)];
  const value = rest === '-' ? null : rest;
  if (kind === 'r') return { do: 'read', key, value };
  if (kind === 'w') return { do: 'write', key, value };
  if (kind === 'a') return { do: 'append', key, value: rest };
  if (kind === 'R') return { do: 'read list', key, values: [...rest] };
  const [bounds, found] = text.slice(1).split(':') as [string, string];
  const [from, to] = bounds.split('-') as [string, string];
  const pairs = found.match(/../g) ?? [];
  return {
    do: 'scan',
    from,
    to,
    found: pairs.map((pair) => [pair[0] as string, pair[1] as string]),
  };
}

const cases: [name: string, lines: string, verdict: string, anomaly?: string, reason?: string][] = [
  ['one after another', 'a 0-1 rx- wx1\n b 2-3 rx1 wx2', 'strictly serializable'],
  ['at once, and one order fits', 'a 0-3 wx1\n b 1-2 rx-', 'strictly serializable'],
  [
    'a stale read after the write completed',
    'a 0-1 wx1\n b 2-3 rx-',
    'serializable',
    'stale order',
    'a finished before b began',
  ],
  ['lost update', 'a 0-3 rx- wx1\n b 1-2 rx- wx2', 'not serializable', 'lost update'],
  [
    'lost update of a list',
    'a 0-3 Rx ax1\n b 1-2 Rx ax2\n c 4-5 Rx21',
    'not serializable',
    'lost update',
  ],
  [
    'read skew',
    'a 0-3 rx- ry1\n b 1-2 wx1 wy1',
    'not serializable',
    'read skew',
    'a saw x = nothing, and b wrote x = 1',
  ],
  [
    'write skew',
    'a 0-3 rx- ry- wx1\n b 1-2 rx- ry- wy1',
    'not serializable',
    'write skew',
    'b saw x = nothing, and a wrote x = 1',
  ],
  [
    'a phantom',
    'a 0-3 sx-z: wx1\n b 1-2 sx-z: wy1',
    'not serializable',
    'phantom',
    'a saw no y in its range, and b wrote y = 1',
  ],
  ['a range that lies elsewhere', 'a 0-3 sx-y: wx1\n b 1-2 sy-z: wy1', 'strictly serializable'],
  ['aborted read', 'a 0-2! wx1\n b 1-3 rx1', 'not serializable', 'aborted read'],
  ['intermediate read', 'a 0-2 wx1 wx2\n b 1-3 rx1', 'not serializable', 'intermediate read'],
  [
    'a value that was never written',
    'a 0-1 rx9',
    'not serializable',
    'impossible read',
    'a read x = 9, which no transaction wrote',
  ],
  ['own write not seen', 'a 0-1 wx1 rx-', 'not serializable', 'impossible read'],
  [
    'each saw the other',
    'a 0-3 wx1 ry1\n b 1-2 wy1 rx1',
    'not serializable',
    'circular information flow',
  ],
  [
    'mixed writes, seen in lists',
    'a 0-3 ax1 ay1\n b 1-2 ax2 ay2\n c 4-5 Rx12 Ry21',
    'not serializable',
    'dirty write',
  ],
  [
    'an unknown transaction whose write was read counts as committed',
    'a 0-? wx1\n b 1-2 rx1\n c 3-4 rx-',
    'serializable',
    'stale order',
  ],
  ['unknown, and never seen', 'a 0-? wx1\n b 1-2 rx-\n c 3-4 rx-', 'strictly serializable'],
  [
    'the read-only anomaly',
    'a 0-5 rx- ry- wx1\n b 1-2 ry- wy1\n c 3-4 rx- ry1',
    'not serializable',
    'read-only anomaly',
  ],
  ['an empty read after a delete', 'a 0-1 wx1\n b 2-3 wx-\n c 4-5 rx-', 'strictly serializable'],
  [
    'blind writes in any order',
    'a 0-5 wx1 wy1\n b 1-4 wx2 wy2\n c 6-7 rx1 ry1',
    'strictly serializable',
  ],
];

for (const [name, lines, verdict, anomaly, reason] of cases)
  test(`${verdict}: ${name}`, () => {
    const found = checkSerializable(history(lines));
    expect([found.verdict, found.anomaly?.name]).toEqual([verdict, anomaly]);
    if (reason !== undefined) expect(found.anomaly?.reasons).toContain(reason);
  });

test('each edge of a cycle starts where the previous one ends', () => {
  const { anomaly } = checkSerializable(history('a 0-5 rx- wy1\n b 1-4 ry- wz1\n c 2-3 rz- wx1'));
  const cycle = anomaly?.cycle ?? [];
  expect(cycle.map(({ from }) => from.client).sort()).toEqual(['a', 'b', 'c']);
  for (const [i, edge] of cycle.entries())
    expect(edge.to).toBe(cycle[(i + 1) % cycle.length]?.from);
});

test('a history survives a round trip through JSON Lines', () => {
  const records = history('a 0-3 sx-z:y1 wx1\n b 1-2 Rx12 ax3');
  const lines = toJsonLines(records).trimEnd().split('\n');
  expect(lines.map((line) => JSON.parse(line))).toEqual(records);
});

test('a value that is written twice is rejected because reads of it would be ambiguous', () => {
  expect(() => checkSerializable(history('a 0-1 wx1\n b 2-3 wx1'))).toThrow('written twice');
});
