// The switches that work on a program's files.
//
// 1. Without syncs, `sync` reports at once that the file is durable, and leaves its bytes in the
//    page cache. They survive the end of the process, but not a power cut. Directory syncs are
//    skipped too, or the deletion of a log could be durable although its successor is not.
// 2. Without verification, the checksums of a write-ahead log are recomputed whenever it is read,
//    so every record passes its check. Tables and Raft logs are still verified.

import { crc32 } from '../../base/crc32.ts';
import { viewOf } from '../../base/layout.ts';
import type { File, Files } from '../../env/files.ts';
import {
  FRAME_BYTES,
  frameCrc,
  RECORDS_AT,
  RecordFrame,
  recordSeed,
} from '../../lsm/wal/format.ts';

export interface FileSwitches {
  syncs(): boolean;
  verifies(): boolean;
}

/** Captures the file number. A rebuilt store has a prefix before it. */
const WAL_NAME = /(\d+)\.wal$/;

export function switchedFiles(inner: Files, switches: FileSwitches): Files {
  /** The watermarks of skipped syncs, which all handles to a file share. */
  const claimedBytes = new Map<string, number>();

  const switched = (file: File): File => ({
    name: file.name,
    get size() {
      return file.size;
    },
    get durableBytes() {
      return Math.max(file.durableBytes, claimedBytes.get(file.name) ?? 0);
    },
    append: (bytes, lazily) => file.append(bytes, lazily),
    read(offset, into) {
      const [, number] = WAL_NAME.exec(file.name) ?? [];
      if (switches.verifies() || number === undefined) return file.read(offset, into);
      const bytes = resealed(file, Number(number)).subarray(offset, offset + into.length);
      into.set(bytes);
      return bytes.length;
    },
    sync(growing) {
      if (switches.syncs()) file.sync(growing);
      else claimedBytes.set(file.name, file.size);
    },
    close: () => file.close(),
  });

  return {
    list: () => inner.list(),
    exists: (name) => inner.exists(name),
    create: (name) => switched(inner.create(name)),
    open: (name) => switched(inner.open(name)),
    delete(name) {
      inner.delete(name);
      claimedBytes.delete(name);
    },
    syncDirectory() {
      if (switches.syncs()) inner.syncDirectory();
    },
    get directoryDurable() {
      return !switches.syncs() || inner.directoryDurable;
    },
    get failure() {
      return inner.failure;
    },
    get onDurable() {
      return inner.onDurable;
    },
    set onDurable(listener) {
      inner.onDurable = listener;
    },
  };
}

/** Returns the bytes of a log, with checksums that match the payload of every complete record. */
function resealed(log: File, fileNumber: number): Uint8Array {
  const bytes = new Uint8Array(log.size);
  log.read(0, bytes);
  const view = viewOf(bytes);
  for (let at = RECORDS_AT; at + FRAME_BYTES <= bytes.length;) {
    const start = at + FRAME_BYTES;
    const end = start + view.getUint32(at + RecordFrame.at.length, true);
    if (end === start || end > bytes.length) break;
    const seed = recordSeed(fileNumber, at);
    view.setUint32(at + RecordFrame.at.payloadCrc, crc32(bytes, start, end, seed), true);
    view.setUint32(at + RecordFrame.at.headerCrc, frameCrc(bytes, at, seed), true);
    at = end;
  }
  return bytes;
}
