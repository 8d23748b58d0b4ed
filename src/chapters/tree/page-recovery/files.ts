// Decodes SQLite's files for the drawing (https://www.sqlite.org/fileformat2.html).
//
//     rollback journal   header: magic, record count, nonce, …      padded to a sector
//                        record: page number, old page, checksum
//     write-ahead log    header: magic, …, salt, checksum
//                        frame:  page number, commit flag, salt, checksum, new page

import { type Call, DATABASE, type RecordingDisk } from '../../../systems/sql/sqlite/disk.ts';
import { decodePage, pageOf } from '../../../systems/sql/sqlite/page.ts';
import type { FileCall, Files, Log, Slot } from './state.ts';

/** A page spans two sectors of 512 bytes, so a power cut can tear it. */
export const PAGE_BYTES = 1024;
const JOURNAL = `${DATABASE}-journal`;
export const WAL = `${DATABASE}-wal`;

const FRAME_HEADER_BYTES = 24;
const JOURNAL_MAGIC = 0xd9d505f9;
const LAYOUTS: Record<string, readonly [headerBytes: number, slotBytes: number]> = {
  [DATABASE]: [0, PAGE_BYTES],
  [JOURNAL]: [512, 4 + PAGE_BYTES + 4],
  [WAL]: [32, FRAME_HEADER_BYTES + PAGE_BYTES],
};

/** Returns the index of the slot at this offset, which is negative in the header. */
export function slotAt(file: string, offset: number): number {
  const [headerBytes, slotBytes] = LAYOUTS[file]!;
  return Math.floor((offset - headerBytes) / slotBytes);
}

export function describeCall(call: Call): FileCall {
  const slot = call.op === 'write' ? slotAt(call.file, call.offset) : -1;
  return {
    op: call.op,
    file: call.file === DATABASE ? 'database' : 'log',
    ...(slot >= 0 && { slot }),
  };
}

export function decodeFiles(disk: RecordingDisk): Files {
  const unsynced = disk.unsynced.map(describeCall);
  const marked = (file: keyof Files, slots: readonly Partial<Slot>[]): Slot[] =>
    slots.map((slot, index) => {
      const isUnsynced = unsynced.some((call) => call.file === file && call.slot === index);
      return { status: isUnsynced ? 'volatile' : 'durable', ...slot };
    });
  const database = disk.read(DATABASE)!;
  const pages = split(DATABASE, database).map((_, index) => ({
    page: pageOf(database, index + 1),
  }));
  const [journal, wal] = [disk.read(JOURNAL), disk.read(WAL)];
  const log = journal ? decodeJournal(journal) : wal && decodeWal(wal, disk.calls.at(-1));
  const pending = unsynced.filter(({ file }) => file === 'log');
  const present = pending.length > 0 ? 'unsynced' : 'synced';
  const missing = pending.some(({ op }) => op === 'delete') ? 'deleted' : 'absent';
  return {
    database: marked('database', pages),
    log: {
      slots: marked('log', log?.slots ?? []),
      validCount: log?.validCount ?? 0,
      status: log ? present : missing,
    },
  };
}

interface Decoded extends Pick<Log, 'validCount'> {
  readonly slots: readonly Partial<Slot>[];
}

/** A figure's power cut can only shorten a journal, so the records' checksums are not verified. */
function decodeJournal(journal: Uint8Array): Decoded {
  const slots = split(JOURNAL, journal).map((record) =>
    record ? { page: decodePage(record.subarray(4, -4), wordAt(record, 0)) } : {},
  );
  const declared = wordAt(journal, 0) === JOURNAL_MAGIC ? wordAt(journal, 8) : 0;
  return { slots, validCount: Math.min(declared, slots.filter(({ page }) => page).length) };
}

/**
 * A frame is valid if it has the header's salt, and its checksum continues the previous one. SQLite
 * writes a frame's page before its header, so the frame is incomplete between those two calls.
 */
function decodeWal(wal: Uint8Array, last: Call | undefined): Decoded {
  const wrotePage = last?.file === WAL && last.op === 'write' && last.bytes.length === PAGE_BYTES;
  const incomplete = wrotePage ? slotAt(WAL, last.offset) : -1;
  let sum = checksum([0, 0], wal.subarray(0, 24));
  const slots = split(WAL, wal).map((frame, index): Partial<Slot> => {
    if (!frame || index === incomplete || wordAt(frame, 0) === 0) return {};
    const bytes = frame.subarray(FRAME_HEADER_BYTES);
    const page = decodePage(bytes, wordAt(frame, 0));
    sum = checksum(checksum(sum, frame.subarray(0, 8)), bytes);
    if (wordAt(frame, 8) !== wordAt(wal, 16)) return { page, status: 'stale' };
    const isValid = sum[0] === wordAt(frame, 16) && sum[1] === wordAt(frame, 20);
    return isValid ? { page, isCommit: wordAt(frame, 4) > 0 } : {};
  });
  return { slots, validCount: slots.findLastIndex(({ isCommit }) => isCommit) + 1 };
}

/** The checksum reads words in the writer's byte order, which is little-endian in WebAssembly. */
function checksum([first, second]: [number, number], bytes: Uint8Array): [number, number] {
  for (let offset = 0; offset < bytes.length; offset += 8) {
    first = (first + wordAt(bytes, offset, true) + second) >>> 0;
    second = (second + wordAt(bytes, offset + 4, true) + first) >>> 0;
  }
  return [first, second];
}

/** Returns the bytes of each slot, or undefined for a slot that the file ends in. */
function split(file: string, bytes: Uint8Array): (Uint8Array | undefined)[] {
  const [headerBytes, slotBytes] = LAYOUTS[file]!;
  return Array.from({ length: slotAt(file, bytes.length - 1) + 1 }, (_, index) => {
    const end = headerBytes + (index + 1) * slotBytes;
    return end <= bytes.length ? bytes.subarray(end - slotBytes, end) : undefined;
  });
}

function wordAt(bytes: Uint8Array, offset: number, isLittleEndian = false): number {
  if (offset + 4 > bytes.length) return 0;
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(offset, isLittleEndian);
}
