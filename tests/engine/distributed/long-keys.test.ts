// Keys and bounds that exceed the store's limit once a storage server has added its prefix.

import { expect, onTestFinished, test } from 'vitest';
import { readRecord } from '../../../engine/distributed/coordinator/read-record.ts';
import { encodeRecord, type LogRecord } from '../../../engine/distributed/records.ts';
import { applyWrites } from '../../../engine/distributed/storage/apply-writes.ts';
import { Loads } from '../../../engine/distributed/storage/loads.ts';
import { MemoryFiles, TICKS_PER_MS } from '../../../engine/index.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { KEY_BYTES_MAX } from '../../../engine/lsm/entry.ts';
import { Store } from '../../../engine/lsm/store.ts';

const ALL = [{ start: new Uint8Array(0), end: undefined }];
const ONE = Uint8Array.of(1);
const keyOf = (length: number) => new Uint8Array(length).fill(7);

function openStore() {
  const store = Store.open({ files: new MemoryFiles() });
  onTestFinished(() => store.close());
  return store;
}

test('a logged commit with an overlong key or bound does not stop a storage server', {
  tags: 'extended',
}, () => {
  const store = openStore();
  const countAfter = ({ bytes }: Batch) => {
    const stored = new Batch();
    applyWrites({ batch: bytes, openEnded: [] }, ALL, stored);
    store.write(stored);
    let count = 0;
    for (const scan = store.scan(); scan.next();) count++;
    return count;
  };
  const overlong = keyOf(KEY_BYTES_MAX);
  expect(countAfter(new Batch().put(overlong, ONE).put(keyOf(KEY_BYTES_MAX - 1), ONE))).toBe(1);
  expect(countAfter(new Batch().deleteRange(overlong, Uint8Array.of(8)))).toBe(1);
  expect(countAfter(new Batch().deleteRange(ONE, overlong))).toBe(0);
});

test('a proposed split key fits in the key of a replica descriptor', () => {
  const loads = new Loads(openStore(), () => {});
  loads.read(keyOf(KEY_BYTES_MAX - 1));
  expect(loads.take(ALL, 1_000 * TICKS_PER_MS)?.[0]?.busyMiddle?.length).toBe(KEY_BYTES_MAX - 10);
});

test.each([0, 1])('the log accepts no key over the limit (%i bytes over)', (excess) => {
  const none = new Uint8Array(0);
  const writes = new Batch().put(keyOf(KEY_BYTES_MAX - 1 + excess), ONE).bytes;
  const records: LogRecord[] = [
    { type: 'split', at: keyOf(KEY_BYTES_MAX - 10 + excess), basedOn: 1 },
    {
      type: 'commit',
      session: 1,
      request: 1,
      readVersion: 1,
      reads: none,
      touched: none,
      stamps: [],
      openEnded: [],
      writes,
    },
  ];
  const accepted = records.map((record) => readRecord(encodeRecord(record)) !== undefined);
  expect(accepted).toEqual([excess === 0, excess === 0]);
});
