// The log of a coordinator or a participant: records that are whole or not there.
//
//    000001.2pc                    000002.2pc
//    prepare | outcome | prep##    outcome | prepare | ...
//                          ^ torn when the power went
//
// 1. Each start begins a file, whose number is the number of the run. It says nothing, and lets
//    nobody else say anything, before this file and all that was found are durable.
// 2. A record is synced only if somebody waits for it (`whenDurable`). With a later record that
//    is durable, every earlier one is.
// 3. Nothing is ever deleted: this is an exhibit that runs for seconds. A database writes down
//    its state from time to time, and drops the log before it (replication/raft-storage.ts does).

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
  /** Counts the starts of this node from 1; no two have the same number. */
  readonly run: number;
  readonly #files: Files;
  /** The file before this one, until it is durable. */
  #found: File | undefined;
  readonly #writer: LogWriter;
  readonly #waiting: { readonly endBytes: number; readonly then: () => void }[] = [];

  /**
   * Hands over the records of all earlier runs, and begins a file for this one.
   * @throws FERRIS_CORRUPTION when one is damaged, and no power cut explains that
   */
  constructor(files: Files, visit: (record: TwoPhaseRecord) => void) {
    this.#files = files;
    const names = files.list().filter((name) => name.endsWith(EXTENSION));
    for (const name of names) replay(files, name, visit);
    const last = names.at(-1);
    this.run = last === undefined ? 1 : numberOf(last) + 1;
    if (last !== undefined) {
      this.#found = files.open(last);
      syncFile(this.#found);
    }
    const fileName = `${String(this.run).padStart(6, '0')}${EXTENSION}`;
    const links = { previousLog: 0, previousEndBytes: 0 };
    const log = { format: FORMAT, fileName, fileNumber: this.run, createdMs: 0, ...links };
    this.#writer = LogWriter.create(files, log);
  }

  /** See (1). */
  get ready(): boolean {
    const found = this.#found;
    if (found !== undefined && found.durableBytes < found.size) return false;
    if (!this.#files.directoryDurable || this.#writer.durableBytes < HEADER_BYTES) return false;
    found?.close();
    this.#found = undefined;
    return true;
  }

  append(record: TwoPhaseRecord): void {
    this.#writer.append(encodeRecord(record));
  }

  /** Syncs all records so far, and calls `then` when they are durable: in `advance`. */
  whenDurable(then: () => void): void {
    this.#writer.sync();
    this.#waiting.push({ endBytes: this.#writer.size, then });
  }

  /** Does what had to wait for records that are durable now. */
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
    if (record === undefined) throw new FerrisError('FERRIS_CORRUPTION', 'this is no record');
    visit(record);
  });
  if (bad?.vouched !== true) return;
  const message = `${fileName} is damaged at byte ${bad.offset} (${bad.reason}), and no power cut explains that: this node may have forgotten what it promised`;
  throw new FerrisError('FERRIS_CORRUPTION', message, { file: fileName, offsetBytes: bad.offset });
}

function numberOf(fileName: string): number {
  return Number(fileName.slice(0, -EXTENSION.length));
}
