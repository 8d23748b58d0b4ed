import { expect, test } from 'vitest';
import { text, utf8 } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { MemoryFiles } from '../../../engine/env/files-memory.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { Store } from '../../../engine/lsm/store.ts';
import { Committer } from '../../../engine/txn/committer.ts';
import { StoreTransaction } from '../../../engine/txn/store-transaction.ts';
import type { Isolation } from '../../../engine/txn/transaction-state.ts';

const begin = () => {
  const store = Store.open({ files: new MemoryFiles(), memtableBytes: 4096 });
  const committer = new Committer(store);
  const transaction = (isolation?: Isolation) => new StoreTransaction(store, committer, isolation);
  return { store, transaction };
};

const read = (found: Uint8Array | undefined) => (found === undefined ? undefined : text(found));
const list = (entries: Iterable<readonly [Uint8Array, Uint8Array]>) =>
  Array.from(entries, ([key, value]) => `${text(key)}=${text(value)}`).join(' ');

test('a transaction aborts if another one commits a change to a key that it read', () => {
  const { store, transaction } = begin();
  store.write(new Batch().put(utf8('n'), utf8('1')));
  const [a, b] = [transaction(), transaction()];
  for (const one of [a, b]) one.writes.put(utf8('n'), utf8(`${read(one.get(utf8('n')))}+1`));
  expect(a.commit()).toBeUndefined();
  expect(read(b.commit())).toBe('n');
  expect(read(store.get(utf8('n')))).toBe('1+1');
});

test('write skew aborts under serializable isolation and commits under snapshot isolation', () => {
  for (const isolation of ['serializable', 'snapshot'] as const) {
    const { store, transaction } = begin();
    store.write(new Batch().put(utf8('ann'), utf8('on')).put(utf8('bob'), utf8('on')));
    const [a, b] = [transaction(isolation), transaction(isolation)];
    expect([list(a.scan()), list(b.scan())]).toEqual(['ann=on bob=on', 'ann=on bob=on']);
    a.writes.put(utf8('ann'), utf8('off'));
    b.writes.put(utf8('bob'), utf8('off'));
    expect(a.commit()).toBeUndefined();
    expect(b.commit() === undefined).toBe(isolation === 'snapshot');
  }
});

test('a read-only transaction never aborts', () => {
  const { store, transaction } = begin();
  const one = transaction();
  expect(list(one.scan())).toBe('');
  store.write(new Batch().put(utf8('a'), utf8('1')));
  expect(one.commit()).toBeUndefined();
});

test('a phantom, a key inserted into a range that was read, causes a conflict', () => {
  const { transaction } = begin();
  const [a, b] = [transaction(), transaction()];
  for (const [one, name] of [
    [a, 'x1'],
    [b, 'x2'],
  ] as const) {
    expect(list(one.scan({ prefix: utf8('x') }))).toBe('');
    one.writes.put(utf8(name), utf8('booked'));
  }
  expect(a.commit()).toBeUndefined();
  expect(read(b.commit())).toBe('x1');
});

test('a scan that stops early conflicts only on the range that it read', () => {
  const { store, transaction } = begin();
  for (const key of 'abcdef') store.write(new Batch().put(utf8(key), utf8('1')));
  for (const reverse of [false, true]) {
    const [first, second, behind] = reverse ? ['f', 'e', 'd'] : ['a', 'b', 'c'];
    for (const [written, refused] of [
      [behind, false],
      [second, true],
      [first, true],
    ] as const) {
      const one = transaction();
      expect(list(one.scan({ reverse, limit: 2 }))).toBe(`${first}=1 ${second}=1`);
      one.writes.put(utf8('z'), utf8('1'));
      store.write(new Batch().put(utf8(written as string), utf8('1')));
      expect(one.commit() !== undefined, `${written} reverse ${reverse}`).toBe(refused);
      store.write(new Batch().delete(utf8('z')));
    }
  }
});

test('a transaction sees its own writes over the snapshot, in scans of both directions', () => {
  const { store, transaction } = begin();
  for (const key of 'abcde') store.write(new Batch().put(utf8(key), utf8('1')));
  const one = transaction();
  store.write(new Batch().put(utf8('a'), utf8('others')));
  one.writes.delete(utf8('b')).put(utf8('c'), utf8('mine')).merge(utf8('d'), 'or', utf8('2'));
  one.writes.put(utf8('f'), utf8('new'));
  expect(list(one.scan())).toBe('a=1 c=mine d=3 e=1 f=new');
  one.writes.deleteRange(utf8('c'), utf8('e')).put(utf8('cc'), utf8('again'));
  expect(list(one.scan({ reverse: true }))).toBe('f=new e=1 cc=again a=1');
  expect(list(one.scan({ gt: utf8('a'), lte: utf8('e'), limit: 1 }))).toBe('cc=again');
  expect(read(one.get(utf8('d')))).toBeUndefined();
  one.abandon();
  expect(store.stats().snapshots).toBe(0);
});

test('reads in random transactions agree with a map that contains their writes', () => {
  for (let seed = 1; seed <= 200; seed++) {
    const random = new Random(seed);
    const { store, transaction } = begin();
    const key = () => utf8(`k${random.below(12)}`);
    const digit = () => utf8(String(random.below(10)));
    const model = new Map<string, string>();
    const write = (batch: Batch) => {
      const one = key();
      const kind = random.below(4);
      if (kind === 0) {
        batch.delete(one);
        model.delete(text(one));
      } else if (kind === 1) {
        const [from, to] = [text(one), text(key())].sort() as [string, string];
        batch.deleteRange(utf8(from), utf8(to));
        for (const known of [...model.keys()]) if (known >= from && known < to) model.delete(known);
      } else if (kind === 2) {
        const operand = digit();
        const old = model.get(text(one));
        batch.merge(one, 'max', operand);
        model.set(text(one), old !== undefined && old > text(operand) ? old : text(operand));
      } else {
        const value = digit();
        batch.put(one, value);
        model.set(text(one), text(value));
      }
    };
    for (let n = random.below(20); n > 0; n--) {
      const batch = new Batch();
      write(batch);
      store.write(batch);
    }
    if (random.chance(1, 2)) store.flush();
    const one = transaction();
    store.write(new Batch().deleteRange(utf8('k'), utf8('l'))); // not seen
    for (let n = random.below(12); n > 0; n--) {
      write(one.writes);
      if (random.chance(1, 2)) continue;
      const asked = key();
      expect(read(one.get(asked)), `seed ${seed}`).toBe(model.get(text(asked)));
      const reverse = random.chance(1, 2);
      const [gte, lt] = [key(), key()];
      const expected = [...model]
        .filter(([k]) => k >= text(gte) && k < text(lt))
        .sort(([a], [b]) => (a < b ? -1 : 1) * (reverse ? -1 : 1));
      const seen = list(one.scan({ gte, lt, reverse }));
      expect(seen, `seed ${seed}`).toBe(expected.map(([k, v]) => `${k}=${v}`).join(' '));
    }
    one.abandon();
  }
});
