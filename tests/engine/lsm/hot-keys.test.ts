// Reads of a key that has many versions: their cost in operations, and their results.

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { text, utf8 } from '../../../engine/base/bytes.ts';
import { Xoshiro } from '../../../engine/base/xoshiro.ts';
import { MemoryFiles, memoryFiles, open } from '../../../engine/index.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { SkipList } from '../../../engine/lsm/memtable/skip-list.ts';
import {
  fold,
  OPERATORS,
  type OperatorName,
  type UserMerge,
} from '../../../engine/lsm/operators.ts';
import type { StoreOptions } from '../../../engine/lsm/options.ts';
import { Store } from '../../../engine/lsm/store.ts';
import { Table } from '../../../engine/lsm/table/table.ts';
import { TableCursor } from '../../../engine/lsm/table/table-cursor.ts';

const HOT = utf8('hot');
const VERSIONS = 1_500;
const OPERATIONS_MAX = 150;
const NAMES = Object.keys(OPERATORS) as OperatorName[];

/** Neither associative nor commutative. */
const merge: UserMerge = (_key, base, operand) => Uint8Array.of(3 * (base?.[0] ?? 1) + operand[0]!);

function openStore(options: Partial<StoreOptions> = {}) {
  const store = Store.open({
    files: new MemoryFiles(),
    sync: 'none',
    blockBytes: 128,
    merge,
    ...options,
  });
  onTestFinished(() => store.close());
  return store;
}

function write(store: Store, count: number, add: (batch: Batch, i: number) => void) {
  const batch = new Batch();
  for (let i = 0; i < count; i++) add(batch, i);
  return store.write(batch);
}

/** Counts the searches, steps and block accesses of `read`. */
function operationsOf(read: () => unknown) {
  const spies = [
    ...(['seek', 'after', 'before'] as const).map((name) => vi.spyOn(SkipList.prototype, name)),
    ...(['seek', 'next', 'prev'] as const).map((name) => vi.spyOn(TableCursor.prototype, name)),
    ...(['find', 'block'] as const).map((name) => vi.spyOn(Table.prototype, name)),
  ];
  try {
    read();
    return spies.reduce((sum, spy) => sum + spy.mock.calls.length, 0);
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

function scanKeys(store: Store, reverse: boolean, sequence: number) {
  const keys = [];
  for (const scan = store.scan({ reverse }, { sequence }); scan.next();) keys.push(text(scan.key));
  return keys;
}

const ONE = Uint8Array.of(1);
const WRITES: Record<string, (batch: Batch, i: number) => void> = {
  puts: (batch) => batch.put(HOT, ONE),
  increments: (batch) => batch.merge(HOT, 'add', ONE),
  'user-defined merges': (batch) => batch.merge(HOT, 'own', ONE),
  'mixed merges': (batch, i) => batch.merge(HOT, NAMES[i % NAMES.length]!, ONE),
};

describe.each(['the memtable', 'a table', 'both'])('with the versions in %s', (place) => {
  test.each(Object.entries(WRITES))('reads do bounded work after many %s', (_, add) => {
    const store = openStore();
    store.keepAfter(0); // as on a storage server, where a flush keeps recent versions
    write(store, 3, (batch, i) => batch.putExpiring(utf8(['a', 'hot', 'z'][i]!), ONE, 2 ** 50));
    write(store, VERSIONS, add);
    if (place !== 'the memtable') store.flush();
    if (place === 'both') write(store, VERSIONS, add);
    for (const sequence of [store.lastSequence, VERSIONS / 2, 3]) {
      expect(scanKeys(store, false, sequence)).toEqual(['a', 'hot', 'z']);
      expect(operationsOf(() => store.get(HOT, { sequence }))).toBeLessThan(50);
      for (const reverse of [false, true])
        expect(operationsOf(() => scanKeys(store, reverse, sequence))).toBeLessThan(OPERATIONS_MAX);
    }
  });
});

test('a conflict check skips the old versions of a key', () => {
  const store = openStore();
  write(store, VERSIONS, WRITES['puts']!);
  const snapshot = store.snapshot();
  write(store, 1, (batch) => batch.put(utf8('hot\0'), ONE));
  const check = () =>
    expect(snapshot.changeIn({ start: HOT, end: undefined })).toEqual(utf8('hot\0'));
  expect(operationsOf(check)).toBeLessThan(OPERATIONS_MAX);
});

test('reads at any sequence numbers apply few merges on average', () => {
  let calls = 0;
  const store = openStore({ merge: () => Uint8Array.of(++calls && 1) });
  write(store, VERSIONS, WRITES['user-defined merges']!);
  for (let sequence = VERSIONS; sequence > 0; sequence--) store.get(HOT, { sequence });
  expect(calls / VERSIONS).toBeLessThan(16);
});

test.each([
  [500, 1],
  [1, 500],
])('reads do bounded work in %i transactions of %i increments', async (count, size) => {
  const db = await open({ files: memoryFiles(), sync: 'none' });
  onTestFinished(() => db.close());
  for (let i = 0; i < count; i++)
    db.transactSync((tx) => {
      for (let j = 0; j < size; j++) {
        tx.add('n', 1);
        if ((i + j) % 100 !== 99) tx.getSync('n');
        else {
          expect(operationsOf(() => tx.getSync('n'))).toBeLessThan(50);
          for (const reverse of [false, true])
            expect(operationsOf(() => [...tx.scanSync({ reverse })])).toBeLessThan(OPERATIONS_MAX);
        }
      }
    });
  expect(await db.getNumber('n')).toBe(500n);
});

test('a counter is folded once more when its base value expires', () => {
  let nowMs = 0;
  const store = openStore({ clock: { nowMs: () => nowMs } });
  write(store, 1, (batch) => batch.putExpiring(HOT, Uint8Array.of(7), 5));
  for (const count of [100, 17, 30]) {
    write(store, count, WRITES['increments']!);
    store.get(HOT);
  }
  const earlier = store.scan();
  nowMs = 10;
  expect(store.get(HOT)).toEqual(Uint8Array.of(147));
  expect(operationsOf(() => store.get(HOT))).toBeLessThan(50);
  expect(earlier.next() && earlier.value).toEqual(Uint8Array.of(154));
});

test('the cached results are limited in size', () => {
  const large = new Uint8Array(1 << 19);
  const counted = vi.fn<UserMerge>((_key, _base, operand) => (operand[0] === 15 ? large : ONE));
  const store = openStore({ merge: counted });
  const keys = Array.from({ length: 20 }, (_, i) => Uint8Array.of(i));
  for (const key of keys) {
    write(store, 16, (batch, i) => batch.merge(key, 'own', Uint8Array.of(i)));
    store.get(key);
  }
  counted.mockClear();
  store.get(keys.at(-1)!);
  expect(counted).toHaveBeenCalledTimes(0);
  store.get(keys[0]!);
  expect(counted).toHaveBeenCalledTimes(16);
});

/** A key in the model: its value before and after its base expires. */
interface State {
  readonly live?: Uint8Array;
  readonly expired?: Uint8Array;
  readonly expiresMs?: number;
}

const KEYS = ['a', 'a\0', 'b'].map((key) => utf8(key));

function checkReads(store: Store, sequence: number, states: readonly State[], nowMs: number) {
  const expected = states.map(({ live, expired, expiresMs }, i) =>
    nowMs < (expiresMs ?? Number.POSITIVE_INFINITY)
      ? [KEYS[i], live, expiresMs]
      : [KEYS[i], expired, undefined],
  );
  for (const reverse of [false, true]) {
    const entries = [];
    for (const scan = store.scan({ reverse }, { sequence }); scan.next();) {
      const { key, value, parts, expiresMs } = scan;
      entries.push([key.slice(), value, scan.baseExpiresMs]);
      expect(expiresMs ?? parts?.expiresMs).toBe(scan.baseExpiresMs);
      if (parts) expect(fold(key, parts.base, parts.merges, merge)).toEqual(value);
    }
    expect(reverse ? entries.reverse() : entries).toEqual(expected.filter(([, value]) => value));
  }
  expect(KEYS.map((key) => store.get(key, { sequence }))).toEqual(
    expected.map(([, value]) => value),
  );
}

const SEEDS = Array.from({ length: Number(process.env['HOT_KEY_SEEDS'] ?? 2) }, (_, i) => i + 1);

test.each(SEEDS)(
  'reads agree with a model at every retained version, seed %i',
  { tags: 'extended' },
  (seed) => {
    const random = new Xoshiro(seed);
    const below = (limit: number) => random.u32() % limit;
    let nowMs = 0;
    const store = openStore({
      clock: { nowMs: () => nowMs },
      blockCacheBytes: 4096,
      tableBytes: 2048,
    });
    const history: State[][] = [KEYS.map(() => ({}))];
    for (let sequence = 1; sequence <= 3_000; sequence++) {
      const states = [...history.at(-1)!];
      const [i, event, batch] = [below(KEYS.length), below(300), new Batch()];
      const [key, before] = [KEYS[i]!, states[i]!];
      const value = Uint8Array.from({ length: 1 + below(2) }, () => below(256));
      states[i] = {};
      if (event === 0) batch.delete(key);
      else if (event === 1) batch.deleteRange(key, Uint8Array.of(...key, 0));
      else if (event < 4) {
        batch.putExpiring(key, value, nowMs + 300);
        states[i] = { live: value, expiresMs: nowMs + 300 };
      } else {
        // The other operators discard information, and would hide an error if they were frequent.
        const name = event < 10 ? NAMES[below(7)]! : (['add', 'xor', 'own'] as const)[below(3)]!;
        const apply = (base?: Uint8Array) =>
          fold(key, base, [Uint8Array.of(OPERATORS[name], ...value)], merge);
        batch.merge(key, name, value);
        states[i] = { ...before, live: apply(before.live), expired: apply(before.expired) };
      }
      history[store.write(batch)] = states;
      nowMs++;
      const oldest = Math.max(0, sequence - 600);
      store.keepAfter(oldest);
      if (below(300) === 0) store.flush();
      if (below(900) === 0) store.compactRange();
      store.work();
      const at = below(2) === 0 ? sequence : oldest + below(sequence - oldest);
      if (below(20) === 0) checkReads(store, at, history[at]!, nowMs);
    }
  },
);
