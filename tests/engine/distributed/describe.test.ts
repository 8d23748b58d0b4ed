// Byte-level descriptions of a coordinator's files: its Raft log records and its snapshot.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { utf8 } from '../../../engine/base/bytes.ts';
import type { Span } from '../../../engine/base/layout.ts';
import { COORDINATOR_MACHINE } from '../../../engine/distributed/coordinator/machine.ts';
import { describeDatabaseFile } from '../../../engine/distributed/describe-file.ts';
import { encodeRecord, type LogRecord, stampRecord } from '../../../engine/distributed/records.ts';
import { FaultyFiles } from '../../../engine/env/simulated/files-faulty.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import { dumpLines } from '../../../engine/lsm/dump-file.ts';
import { RaftStorage } from '../../../engine/replication/raft-storage.ts';
import { SnapshotWriter } from '../../../engine/replication/snapshot-files.ts';
import { hexdump } from '../../../engine/trace/hexdump.ts';
import { ReadSet } from '../../../engine/txn/read-set.ts';
import { expectGolden } from '../../support/golden.ts';

function transfer(): LogRecord {
  const reads = new ReadSet();
  reads.addKey(utf8('account/0'));
  reads.addSpan({ start: utf8('account/1'), end: undefined });
  const writes = new Batch();
  writes.put(utf8('account/0'), utf8('70'));
  writes.deleteRange(utf8('account/1'), utf8('account/3'));
  return {
    type: 'commit',
    session: 5,
    request: 1,
    readVersion: 5,
    reads: reads.bytes,
    touched: new Uint8Array(0),
    stamps: [],
    openEnded: [],
    writes: writes.bytes,
  };
}

const RECORDS: readonly LogRecord[] = [
  { type: 'enlist', node: 11, nonce: 7 },
  { type: 'enlist', node: 12, nonce: 8 },
  { type: 'found', servers: [1, 2] },
  { type: 'split', at: utf8('m'), basedOn: 3 },
  { type: 'open' },
  transfer(),
];

/** A coordinator's disk: a Raft log, and a snapshot of what its records make. */
function exampleDisk(): FaultyFiles {
  const disk = new FaultyFiles();
  const entries = RECORDS.map((record, i) => ({
    index: i + 1,
    term: 1,
    kind: 'command' as const,
    data: stampRecord(encodeRecord(record), 1_000 + i),
  }));
  const machine = COORDINATOR_MACHINE.open({ files: disk, generation: 0 });
  for (const entry of entries) machine.apply(entry);
  const writer = new SnapshotWriter(disk, machine.freeze()!, COORDINATOR_MACHINE.id);
  while (!writer.isWritten) writer.work();
  const storage = RaftStorage.open(disk);
  storage.persist({ sequence: 1, term: 1, vote: 2, entries });
  storage.sync();
  return disk;
}

function expectTiled({ name, children }: Span, offset: number, size: number): void {
  if (children === undefined) return;
  let at = offset;
  for (const child of children) {
    expect(child.offset, `${child.name} in ${name}`).toBe(at);
    expectTiled(child, at, child.size);
    at += child.size;
  }
  expect(at, `the end of ${name}`).toBe(offset + size);
}

const DISK = exampleDisk();
const [LOG, SNAPSHOT] = ['000001.rft', '000006.snp'] as const;

test('golden: the log, byte by byte', () => {
  const lines = [...dumpLines(LOG, DISK.bytesOf(LOG), false, describeDatabaseFile)];
  expectGolden('distributed/coordinator_log.dump.txt', `${lines.join('\n')}\n`);
});

test('golden: the snapshot, byte by byte', () => {
  const bytes = DISK.bytesOf(SNAPSHOT);
  const text = hexdump(bytes, describeDatabaseFile(SNAPSHOT, bytes));
  expectGolden('distributed/coordinator_snapshot.dump.txt', text);
});

test('every byte is labeled, and corruption is reported at its location', {
  tags: 'extended',
}, async () => {
  for (const name of [LOG, SNAPSHOT]) {
    const bytes = DISK.bytesOf(name);
    const whole = describeDatabaseFile(name, bytes);
    expectTiled(whole, 0, bytes.length);
    expect(JSON.stringify(whole), name).not.toContain('"kind":"corrupt"');
  }
  const damaged = fc.tuple(
    fc.constantFrom(LOG, SNAPSHOT),
    fc.nat(),
    fc.integer({ min: 1, max: 255 }),
  );
  await fc.assert(
    fc.property(damaged, ([name, at, mask]) => {
      const bytes = DISK.bytesOf(name);
      bytes[at % bytes.length]! ^= mask;
      const whole = describeDatabaseFile(name, bytes);
      expectTiled(whole, 0, bytes.length);
      expect(JSON.stringify(whole)).toContain('"kind":"corrupt"');
    }),
    { numRuns: 500, seed: 1 },
  );
});
