// Lists the records of a log file. Write-ahead logs and Raft logs use the same frames.

import { type FaultyFiles, FileHeader, isFerrisError, RecordFrame } from '../../../kit/engine.ts';
import type { FilePlace } from './instant.ts';

export interface FileRecord extends FilePlace {
  /** Includes the frame. */
  readonly size: number;
  readonly payload: Uint8Array;
  readonly isDurable: boolean;
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** Returns the complete, non-empty records. Checksums are verified only in the view of the bytes. */
export function recordsIn(disk: FaultyFiles, file: string): FileRecord[] {
  const bytes = disk.bytesOf(file);
  const view = viewOf(bytes);
  const durableBytes = disk.durableBytesOf(file);
  const records: FileRecord[] = [];
  let offset = FileHeader.size;
  while (offset + RecordFrame.size <= bytes.length) {
    const start = offset + RecordFrame.size;
    const end = start + view.getUint32(offset + RecordFrame.at.length, true);
    if (end > bytes.length) break;
    const payload = bytes.subarray(start, end);
    if (payload.length > 0)
      records.push({ file, offset, size: end - offset, payload, isDurable: end <= durableBytes });
    offset = end;
  }
  return records;
}

/** Returns undefined if the engine rejects the call, as it does for damaged bytes. */
export function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (isFerrisError(error)) return undefined;
    throw error;
  }
}
