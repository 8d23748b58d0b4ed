// The files of a log server, such as `000003.val` in a storage server's directory. Each is a log
// (lsm/wal/format.ts) with one record per batch:
//
//    0       8        16      24
//    +-------+--------+-------+----------
//    | epoch | number | basis | contents (commit-batch.ts)
//    +-------+--------+-------+----------
//
// Batches are immutable and independent, and other log servers have copies. A reader therefore skips
// a damaged record, and need not distinguish it from a torn one.

import { copyOf } from '../../base/bytes.ts';
import type { Files } from '../../env/files.ts';
import { type FileFormat, HEADER_BYTES } from '../../env/header.ts';
import { LogReader } from '../../lsm/wal/reader.ts';
import { LogWriter } from '../../lsm/wal/writer.ts';
import { numbersOf, serverFileName } from '../../replication/file-names.ts';
import { ByteReader, ByteWriter } from '../../wire/byte-cursor.ts';
import { remainingBytes, struct, u64, type ValueOf } from '../../wire/fields.ts';
import { batchId } from '../records.ts';

export const BATCHES_FORMAT: FileFormat = {
  magic: 'FDB_BAT\0',
  version: 1,
  noun: 'the batches of a log server',
  links: ['zero', 'zero'],
};

export type BatchRecord = ValueOf<typeof batchRecord>;
const batchRecord = struct({ id: batchId, basis: u64(), contents: remainingBytes });

/** Seeds the checksums, so that a record of the store's log cannot pass as one (decision 0002). */
export const batchFileSeal = (number: number): number => 0x4200_0000 + number;

const scratch = new ByteWriter();

export function encodeBatchRecord(record: BatchRecord): Uint8Array {
  scratch.clear();
  batchRecord.write(scratch, record);
  return scratch.take();
}

/** @throws FERRIS_NO_SPACE, FERRIS_IO */
export function createBatchFile(files: Files, number: number): LogWriter {
  return LogWriter.create(files, {
    format: BATCHES_FORMAT,
    fileName: serverFileName('batches', number),
    fileNumber: batchFileSeal(number),
    createdMs: 0,
    previousLog: 0,
    previousEndBytes: 0,
  });
}

/** Returns the intact records of each file, by file number in ascending order. */
export function readBatchFiles(files: Files): Map<number, BatchRecord[]> {
  const numbers = numbersOf('batches', files.list());
  return new Map(numbers.map((number) => [number, readBatchFile(files, number)]));
}

function readBatchFile(files: Files, number: number): BatchRecord[] {
  const file = files.open(serverFileName('batches', number));
  try {
    const reader = new LogReader(file, batchFileSeal(number));
    reader.header(BATCHES_FORMAT, file.name); // throws only for a newer format
    const records: BatchRecord[] = [];
    let frame = reader.findFrame(HEADER_BYTES);
    for (; frame !== undefined; frame = reader.findFrame(frame.offset + frame.size)) {
      const record = reader.at(frame.offset);
      if (record?.valid) records.push(batchRecord.read(new ByteReader(copyOf(record.payload))));
    }
    return records;
  } finally {
    file.close();
  }
}
