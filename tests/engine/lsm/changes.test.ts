import { expect, test } from 'vitest';
import { utf8 } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import { MemoryFiles } from '../../../engine/env/files-memory.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { Store } from '../../../engine/lsm/store.ts';

const key = (n: number) => utf8(`k${String(n).padStart(2, '0')}`);
const store = () => Store.open({ files: new MemoryFiles(), memtableBytes: 4096 });

function finish(db: Store): void {
  while (db.workDue) db.work();
}

test('a key counts as changed after a put, delete, merge or covering range delete', () => {
  const db = store();
  for (let n = 0; n < 6; n++) db.write(new Batch().put(key(n), utf8('old')));
  const snapshot = db.snapshot();
  db.write(new Batch().put(key(1), utf8('new')).delete(key(2)).merge(key(3), 'add', utf8('1')));
  db.write(new Batch().deleteRange(key(4), key(5)));
  for (const flushed of [false, true]) {
    if (flushed) db.flush();
    const changed = [0, 1, 2, 3, 4, 5].filter((n) => snapshot.hasChanged(key(n)));
    expect(changed).toEqual([1, 2, 3, 4]);
    expect(snapshot.changeIn({ start: key(0), end: key(1) })).toBeUndefined();
    expect(snapshot.changeIn({ start: key(0), end: key(2) })).toEqual(key(1));
    expect(snapshot.changeIn({ start: key(4), end: undefined })).toEqual(key(4));
    expect(snapshot.changeIn({ start: key(5), end: undefined })).toBeUndefined();
  }
});

test('inserting a new key changes the gap that contains it', () => {
  const db = store();
  db.write(new Batch().put(key(1), utf8('1')).put(key(9), utf8('9')));
  const snapshot = db.snapshot();
  db.write(new Batch().put(key(5), utf8('5')));
  expect(snapshot.changeIn({ start: key(2), end: key(8) })).toEqual(key(5));
  expect(snapshot.changeIn({ start: key(6), end: key(8) })).toBeUndefined();
});

test('every difference from a snapshot is reported after random writes, flushes and compactions', {
  tags: 'extended',
}, () => {
  for (let seed = 1; seed <= 60; seed++) {
    const random = new Random(seed);
    const db = store();
    const keys = Array.from({ length: 20 }, (_, n) => key(n));
    const write = () => {
      const [a, b] = [random.below(20), random.below(20)].sort((x, y) => x - y) as [number, number];
      const batch = new Batch();
      const kind = random.below(6);
      if (kind === 0) batch.delete(key(a));
      else if (kind === 1) batch.deleteRange(key(a), key(b));
      else if (kind === 2) batch.merge(key(a), 'add', Uint8Array.of(1 + random.below(5)));
      else batch.put(key(a), utf8(String(random.below(1e9)).repeat(20)));
      db.write(batch);
      const next = random.below(10);
      if (next === 0) db.flush();
      if (next === 1) db.compactRange();
      finish(db);
    };
    for (let n = 0; n < 40; n++) write();
    const snapshot = db.snapshot();
    const written = db.lastSequence;
    for (let n = random.below(30); n > 0; n--) write();
    const differs = keys.filter(
      (one) => String(db.get(one)?.slice()) !== String(db.get(one, snapshot)?.slice()),
    );
    for (const one of differs) expect(snapshot.hasChanged(one), `seed ${seed}`).toBe(true);
    const span = { start: key(0), end: undefined };
    if (differs.length > 0) expect(snapshot.changeIn(span), `seed ${seed}`).toBeDefined();
    if (db.lastSequence === written) expect(snapshot.changeIn(span)).toBeUndefined();
    snapshot.release();
    db.close();
  }
});
