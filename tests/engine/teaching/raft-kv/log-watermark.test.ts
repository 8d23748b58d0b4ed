// A Raft log that has lost durable records is refused. raft-storage.test.ts checks that no power
// failure causes such a refusal.

import { expect, test } from 'vitest';
import { FaultyFiles } from '../../../../engine/env/simulated/files-faulty.ts';
import { RaftStorage } from '../../../../engine/replication/raft-storage.ts';

const LOG = '000001.rft';
const LOSS = /FERRIS_CORRUPTION: log loss detected: .* a new node ID/;
const EMPTY_RECORD_BYTES = 16;

/** Opens the log, and runs until everything that was recovered is durable. */
function start(files: FaultyFiles, keepsWatermark = true): RaftStorage {
  const storage = RaftStorage.open(files, keepsWatermark);
  while (!storage.ready) files.completeSync();
  storage.advance();
  return storage;
}

/** Votes in the next `count` terms. Each vote may be sent when this returns, and no earlier. */
function vote(files: FaultyFiles, storage: RaftStorage, count: number): void {
  for (let i = 0; i < count; i++) {
    const term = storage.image.term + 1;
    storage.persist({ sequence: term, term, vote: 2, entries: [] });
    storage.sync();
    while (!storage.advance()) files.completeSync(1);
  }
}

/** The disk of a server that was killed just after its last vote. */
function afterVotes(count: number, files = new FaultyFiles({ durability: 'manual' })): FaultyFiles {
  vote(files, start(files), count);
  return files.reopen();
}

function replace(files: FaultyFiles, name: string, bytes: Uint8Array | undefined): void {
  if (files.exists(name)) files.delete(name);
  if (bytes !== undefined) files.create(name).append(bytes);
}

test('a log is refused if it is truncated anywhere before the end of its last vote', () => {
  const bytes = afterVotes(3).bytesOf(LOG);
  for (let size = 0; size <= bytes.length; size++) {
    const files = afterVotes(3);
    replace(files, LOG, bytes.subarray(0, size));
    if (size < bytes.length - EMPTY_RECORD_BYTES) expect(() => start(files)).toThrow(LOSS);
    else expect(start(files).image.term).toBe(3);
  }
});

test('a deleted log is refused even after a power failure, until it is put back', () => {
  const before = new FaultyFiles({ durability: 'manual' });
  vote(before, start(before), 3);
  before.powerCut();
  const files = before.restart({ policy: 'lose-all' });
  const bytes = files.bytesOf(LOG);
  files.delete(LOG);
  expect(() => start(files)).toThrow(/000001.rft is missing/);
  expect(() => start(files)).toThrow(LOSS);
  replace(files, LOG, bytes);
  expect(start(files).image.term).toBe(3);
});

test('the log file of an earlier start cannot replace the current one', () => {
  const first = afterVotes(3);
  const older = first.bytesOf(LOG);
  const files = afterVotes(2, first);
  expect(files.list()).toEqual(['000002.rft', 'watermark-2']);
  files.delete('000002.rft');
  replace(files, LOG, older);
  expect(() => start(files)).toThrow(LOSS);
});

test('a missing or damaged watermark is rewritten before the server acts', () => {
  const bytes = afterVotes(3).bytesOf('watermark-1');
  const truncated = Array.from(bytes, (_, size) => bytes.subarray(0, size));
  const flipped = Array.from(bytes, (byte, at) => bytes.with(at, byte ^ (1 << (at % 8))));
  for (const damaged of [undefined, ...truncated, ...flipped]) {
    const files = afterVotes(3);
    replace(files, 'watermark-1', damaged);
    expect(start(files).image.term).toBe(3);
    replace(files, LOG, afterVotes(2).bytesOf(LOG));
    expect(() => start(files)).toThrow(LOSS);
  }
});

test('a release without watermarks can run in between', () => {
  const files = afterVotes(5);
  vote(files, start(files, false), 1);
  const older = files.bytesOf('000002.rft');
  const again = files.reopen();
  vote(again, start(again, false), 1);
  const upgraded = again.reopen();
  expect(start(upgraded).image.term).toBe(7);
  upgraded.delete('000003.rft');
  replace(upgraded, '000002.rft', older);
  expect(() => start(upgraded)).toThrow(LOSS);
});

test('the watermark adds no sync to a request', () => {
  const files = new FaultyFiles({ durability: 'manual' });
  const storage = start(files);
  vote(files, storage, 1);
  const { sync, syncDirectory } = files.calls;
  vote(files, storage, 20);
  expect(files.calls).toMatchObject({ sync: sync + 20, syncDirectory });
});

test('on a full disk, nothing is acknowledged beyond the watermark, and no file is left', () => {
  const files = new FaultyFiles({ durability: 'manual' });
  const storage = start(files);
  vote(files, storage, 1);
  storage.persist({ sequence: 2, term: 2, vote: 3, entries: [] });
  storage.sync();
  files.completeSync();
  files.limit(files.usedBytes);
  expect(() => storage.advance()).toThrow(/FERRIS_NO_SPACE/);
  const full = files.reopen();
  expect(() => start(full)).toThrow(/FERRIS_NO_SPACE/);
  expect(full.list()).toEqual([LOG, 'watermark-1']);
  full.limit(undefined);
  expect(start(full).image.term).toBe(2);
});

test('a log whose watermark is current opens on a full disk', () => {
  const files = afterVotes(3);
  files.limit(files.usedBytes);
  expect(start(files).image.term).toBe(3);
});

test("the leader's verdict survives a restart, also on a full disk", () => {
  const files = afterVotes(3);
  files.limit(files.usedBytes);
  start(files).watermark?.recordLoss('entry 9 is missing');
  files.completeSync();
  files.powerCut();
  expect(() => start(files.restart({ policy: 'lose-all' }))).toThrow(LOSS);
});
