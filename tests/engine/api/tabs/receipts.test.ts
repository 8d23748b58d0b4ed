// The receipts that a store leaves must match its data, wherever the store stops.

import { expect, test } from 'vitest';
import type { Ticket } from '../../../../engine/api/backend.ts';
import { Receipts } from '../../../../engine/api/local/receipts.ts';
import { utf8 } from '../../../../engine/base/bytes.ts';
import { FerrisError } from '../../../../engine/base/errors.ts';
import { MemoryFiles } from '../../../../engine/env/files-memory.ts';
import { Batch } from '../../../../engine/lsm/batch.ts';
import { Store } from '../../../../engine/lsm/store.ts';

/** Opens a store without closing the previous one, as a takeover after a crash does. */
function start(files: MemoryFiles) {
  const store = Store.open({ files, memtableBytes: 1 << 18 });
  const receipts = new Receipts(files, store);
  const write = (ticket?: Ticket, before?: () => void) => {
    const batch = new Batch();
    for (const part of ['a', 'b']) batch.put(utf8(`${part}${ticket?.number}`), utf8('value'));
    receipts.record([batch.bytes], [ticket], () => {
      before?.();
      store.write(batch);
    });
  };
  return { write, of: (writer = 'tab') => receipts.of(writer) };
}

const ticket = (number: number, oldest = number): Ticket => ({ writer: 'tab', number, oldest });

function copyOf(files: MemoryFiles): MemoryFiles {
  const copy = new MemoryFiles();
  for (const name of files.list()) {
    const file = files.open(name);
    const bytes = new Uint8Array(file.size);
    file.read(0, bytes);
    copy.create(name).append(bytes);
  }
  return copy;
}

/** Returns the files as they are between the receipt of write 2 and the write itself. */
function stoppedBeforeSecondWrite(): MemoryFiles {
  const files = new MemoryFiles();
  const { write } = start(files);
  write(ticket(1));
  let stopped = files;
  write(ticket(2, 1), () => {
    stopped = copyOf(files);
  });
  return stopped;
}

test('a receipt counts only if its write was recovered', () => {
  const files = stoppedBeforeSecondWrite();
  const second = start(files);
  expect(second.of()).toEqual({ since: 0, applied: [[1, 1]] });
  second.write(); // reuses the sequence number of write 2
  expect(start(files).of()).toEqual({ since: 0, applied: [[1, 1]] });
});

test('receipts are ignored once a store without receipts has reused their sequence numbers', () => {
  const files = stoppedBeforeSecondWrite();
  const batch = new Batch();
  batch.put(utf8('other'), utf8('write'));
  Store.open({ files }).write(batch);
  expect(start(files).of()).toEqual({ since: 3, applied: [] });
});

test('a write that failed is not confused with the next one', () => {
  const files = new MemoryFiles();
  const { write } = start(files);
  write(ticket(1));
  const fail = () => {
    throw new FerrisError('FERRIS_NO_SPACE', 'the disk is full');
  };
  expect(() => write(ticket(2, 1), fail)).toThrow('FERRIS_NO_SPACE');
  write();
  expect(start(files).of().applied).toEqual([[1, 1]]);
});

test('the file stays small, and keeps every receipt that is still awaited', () => {
  const files = new MemoryFiles();
  const { write } = start(files);
  write({ writer: 'idle tab', number: 1, oldest: 1 });
  for (let number = 1; number <= 10_000; number++) write(ticket(number, number - 1));
  expect(files.open('receipts').size).toBeLessThan(300_000);
  const { of } = start(files);
  expect(of('idle tab').applied).toEqual([[1, 1]]);
  expect(of().applied.map(([number]) => number)).toEqual([9999, 10_000]);
});

test('a store that forgets the earliest writers says from where its receipts are complete', () => {
  const files = new MemoryFiles();
  const { write } = start(files);
  for (let i = 1; i <= 258; i++) write({ ...ticket(1), writer: `tab ${i}` });
  const { of } = start(files);
  expect(of('tab 2')).toEqual({ since: 3, applied: [] });
  expect(of('tab 3').applied).toEqual([[1, 5]]);
});

test.each(['\0\0\0\n', 'null\n', '{"since":0,"log":2,"receipts":7}\n'])(
  'a damaged file is ignored: %j',
  (content) => {
    const files = stoppedBeforeSecondWrite();
    files.delete('receipts');
    files.create('receipts').append(utf8(content));
    expect(start(files).of()).toEqual({ since: 2, applied: [] });
  },
);
