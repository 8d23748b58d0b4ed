// Applies the writes that a page saved as it left (last-writes.ts), before the store serves any call.
//
//     saved after sequence number 40:    a  b  c
//     logged after 40:                   a             so b and c are applied now
//
// 1. No write is applied twice, because the log shows how far the page's worker got.
// 2. A saved write never overwrites newer data. If the store has any other change, such as one by
//    an opener that could not read the note, the saved writes are discarded.
// 3. A transaction that has read is not applied, because its snapshot is gone.

import { equalBytes } from '../../base/bytes.ts';
import type { Files } from '../../env/files.ts';
import { Batch, checkBatch, stampBatch } from '../../lsm/batch.ts';
import { RECORDS_AT, WAL_FORMAT } from '../../lsm/wal/format.ts';
import { LogReader } from '../../lsm/wal/reader.ts';
import type { LogReport } from '../../lsm/wal/recovery-report.ts';
import { isTimeRecord } from '../../lsm/wal/time-record.ts';
import { writeVersionstamps } from '../../txn/versionstamp.ts';
import type { LocalBackend } from '../local/local-backend.ts';
import type { SavedWrite, SavedWrites } from './last-writes.ts';

/** Never rejects, because a damaged note or a full disk must not keep the database from opening. */
export async function replay(
  backend: LocalBackend,
  files: Files,
  notes: readonly string[],
): Promise<void> {
  try {
    const all = notes.map((note): SavedWrites => JSON.parse(note));
    all.sort((a, b) => a.savedMs - b.savedMs);
    // A page that ran the store supersedes the pages before it.
    const first = Math.max(
      0,
      all.findLastIndex(({ after }) => 'sequence' in after),
    );
    const writes = all.slice(first).flatMap((saved) => missingWrites(backend, files, saved));
    for (const write of writes) {
      if (write.hasReads) continue;
      await backend.write(
        batchAt(write, backend.sequence + 1),
        'none',
        write.openEnded,
        write.ticket,
      );
    }
    if (writes.length > 0) await backend.write(new Batch().bytes, 'full');
  } catch {
    // The remaining writes were never acknowledged.
  }
}

function missingWrites(
  backend: LocalBackend,
  files: Files,
  { after, writes }: SavedWrites,
): readonly SavedWrite[] {
  const logs = backend.facts.report.logs.filter(({ endBytes }) => endBytes > 0);
  if ('ownerGoneMs' in after) {
    // Every store starts a new log with its first write.
    for (const [reader, { fileName }] of readersOf(files, logs)) {
      const header = reader.header(WAL_FORMAT, fileName);
      if (header instanceof Error || header.createdMs > after.ownerGoneMs) return [];
    }
    return writes;
  }
  let { sequence } = after;
  let next = 0;
  for (const logged of sequence < backend.sequence ? batchesOf(files, logs) : []) {
    const { sequence: first, count } = checkBatch(logged);
    if (first <= after.sequence) continue;
    next = indexOf(logged, sequence + 1, writes, next) + 1;
    if (next === 0) return [];
    sequence += count;
  }
  return sequence === backend.sequence ? writes.slice(next) : [];
}

/**
 * Finds the write that was logged at `sequence`, or returns -1. A transaction that has read may have
 * aborted, so a later write with the same bytes takes precedence.
 */
function indexOf(
  logged: Uint8Array,
  sequence: number,
  writes: readonly SavedWrite[],
  from: number,
): number {
  let found = -1;
  for (let i = from; i < writes.length; i++) {
    const write = writes[i] as SavedWrite;
    if (!equalBytes(batchAt(write, sequence), logged)) continue;
    found = i;
    if (!write.hasReads) break;
  }
  return found;
}

/** Returns a write's batch as the store would log it at this sequence number. */
function batchAt({ batch, stamps = [] }: SavedWrite, sequence: number): Uint8Array {
  const bytes = Uint8Array.fromHex(batch);
  stampBatch(bytes, sequence);
  writeVersionstamps(bytes, stamps, sequence);
  return bytes;
}

function* batchesOf(files: Files, logs: readonly LogReport[]): Generator<Uint8Array> {
  for (const [reader, { endBytes }] of readersOf(files, logs))
    for (let offset = RECORDS_AT; offset < endBytes;) {
      const record = reader.at(offset);
      if (!record?.valid) return;
      if (!isTimeRecord(record.payload)) yield record.payload;
      offset += record.size;
    }
}

function* readersOf(files: Files, logs: readonly LogReport[]): Generator<[LogReader, LogReport]> {
  for (const log of logs) {
    const file = files.open(log.fileName);
    try {
      yield [new LogReader(file, log.log), log];
    } finally {
      file.close();
    }
  }
}
