// The check of a proposed commit, which every coordinator must be able to apply.

import { expect, test } from 'vitest';
import { readRecord } from '../../../engine/distributed/coordinator/read-record.ts';
import { encodeRecord } from '../../../engine/distributed/records.ts';
import { Batch } from '../../../engine/lsm/batch.ts';

test('a versionstamp must lie within one key or value', () => {
  const batch = new Batch();
  batch.put(new Uint8Array(11).fill(107), new Uint8Array(10).fill(118));
  const writes = batch.bytes;
  const none = new Uint8Array(0);
  const commit = { session: 1, request: 1, readVersion: 1, reads: none, touched: none, writes };
  const accepts = (...stamps: number[]) =>
    readRecord(encodeRecord({ type: 'commit', ...commit, openEnded: [], stamps })) !== undefined;
  const [keyAt, valueAt] = [writes.indexOf(107), writes.indexOf(118)];
  expect([...writes.keys()].filter((at) => accepts(at))).toEqual([keyAt, keyAt + 1, valueAt]);
  expect(accepts(valueAt, keyAt)).toBe(true);
  expect(accepts(keyAt, valueAt - 1)).toBe(false);
});
