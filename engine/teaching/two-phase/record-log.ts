// The write-ahead log of a two-phase commit node. Each record is atomic.
//
//     000001.2pc                    000002.2pc
//     prepare | outcome | prep##    outcome | prepare | ...
//                           ^ torn by a power failure
//
// 1. Each start creates a new file, whose number is the run number. The node sends nothing until
//    this file and all recovered records are durable.
// 2. The log is synced only when a caller waits for it (`whenDurable`). If a record is durable, so
//    are all earlier ones.
// 3. Nothing is ever deleted, because this demonstration runs for only seconds. A real database
//    checkpoints its state and discards the older log, as replication/raft-storage.ts does.

import { FerrisError } from '../../base/errors.ts';
import type { File, Files } from '../../env/files.ts';
import { type FileFormat, HEADER_BYTES } from '../../env/header.ts';
import { syncFile } from '../../env/sync.ts';
import { readLog } from '../../lsm/wal/replay.ts';
import { LogWriter } from '../../lsm/wal/writer.ts';
import { decodeRecord, encodeRecord, type TwoPhaseRecord } from './record.ts';

const FORMAT: FileFormat = {
  magic: 'FDB_2PC\0',
  version: 1,
  noun: 'a log of two-phase commit',
  links: ['zero', 'zero'],
};
const EXTENSION = '.2pc';

export class RecordLog {
  /** The number of times that this node has started, from 1. Never repeated. */
  readonly run: number;
  readonly #files: Files;
  /** The previous run's file, held open until it is durable. */
  #previous: File | undefined;
  readonly #writer: LogWriter;
  readonly #waiting: { readonly endBytes: number; readonly then: () => void }[] = [];

  /**
   * Replays the records of all earlier runs through `visit`, and creates a file for this run.
   * @throws FERRIS_CORRUPTION if a file has damage that a power failure cannot explain
   */
  constructor(files: Files, visit: (record: TwoPhaseRecord) => void) {
    this.#files = files;
    const names = files.list().filter((name) => name.endsWith(EXTENSION));
    for (const name of names) replay(files, name, visit);
    const last = names.at(-1);
    this.run = last === undefined ? 1 : numberOf(last) + 1;
    if (last !== undefined) {
      this.#previous = files.open(last);
      syncFile(this.#previous);
    }
    const fileName = `${String(this.run).padStart(6, '0')}${EXTENSION}`;
    const links = { previousLog: 0, previousEndBytes: 0 };
    const log = { format: FORMAT, fileName, fileNumber: this.run, createdMs: 0, ...links };
    this.#writer = LogWriter.create(files, log);
  }

  /** True once the node may send messages; see (1). */
  get ready(): boolean {
    const found = this.#previous;
    if (found !== undefined && found.durableBytes < found.size) return false;
    if (!this.#files.directoryDurable || this.#writer.durableBytes < HEADER_BYTES) return false;
    found?.close();
    this.#previous = undefined;
    return true;
  }

  append(record: TwoPhaseRecord): void {
    this.#writer.append(encodeRecord(record));
  }

  /** Syncs all records so far. `advance` calls `then` once they are durable. */
  whenDurable(then: () => void): void {
    this.#writer.sync();
    this.#waiting.push({ endBytes: this.#writer.size, then });
  }

  /** Runs the callbacks whose records have become durable. */
  advance(): void {
    for (let next = this.#waiting[0]; next !== undefined; next = this.#waiting[0]) {
      if (this.#writer.durableBytes < next.endBytes) return;
      this.#waiting.shift();
      next.then();
    }
  }
}

function replay(files: Files, fileName: string, visit: (record: TwoPhaseRecord) => void): void {
  const log = { format: FORMAT, fileName, fileNumber: numberOf(fileName) };
  const { bad } = readLog(files, log, (payload) => {
    const record = decodeRecord(payload);
    if (record === undefined) throw new FerrisError('FERRIS_CORRUPTION', 'invalid log record');
    visit(record);
  });
  if (bad?.corrupt !== true) return;
  const message = `${fileName} is damaged at byte ${bad.offset} (${bad.reason}), which a power failure cannot explain, so this node may have lost a vote or decision`;
  throw new FerrisError('FERRIS_CORRUPTION', message, { file: fileName, offsetBytes: bad.offset });
}

function numberOf(fileName: string): number {
  return Number(fileName.slice(0, -EXTENSION.length));
}
