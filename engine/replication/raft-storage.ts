// The Raft log on disk. It stores the term, vote, entries and snapshot marks in the frame format of
// the write-ahead log (decision 0002).
//
//     000001.rft                         000002.rft
//     full | change | change | change    full | change | ...
//                               ^        ^
//               the log was compacted ---+  replaces all earlier records
//
// 1. Each persist request of the Raft core is one record, which a crash keeps or loses atomically.
// 2. Each file starts with a full record, so recovery needs only one file. A new file is started
//    when a snapshot makes most of the old one obsolete, and after every restart (files are
//    append-only, and the last one may have a torn tail). The old file is deleted once the first
//    record of the new one is durable.
// 3. Recovery yields a prefix of the requests that includes every request reported as durable. A
//    torn tail is discarded. Any other damage is corruption, and the server must not start, because
//    it may have lost a vote.
// 4. Recovered data is synced before the server acts on it (`ready`), because the previous process
//    may have exited before its last sync.
// 5. Only one sync is in flight at a time, and records appended during it wait for the next (group
//    commit). On a disk whose syncs complete immediately, no record has to wait.
// 6. When all records are durable, an empty record is appended. Like every record, it states how
//    much of the file was durable before it, which distinguishes damage to the last real record
//    from a torn tail:
//
//        term 4, vote 2 | #### entry 70 #### | empty: all earlier bytes durable  -> corruption
//        term 4, vote 2 | #### entry 70 #### |                                   -> torn tail
//
//    The empty record is not synced, because a second sync would double the cost of every vote and
//    entry. A power failure just after a sync can therefore lose it, and damage to the last record
//    then looks like a torn tail. etcd uses a heuristic instead: a damaged last record is torn if
//    one of its sectors is all zeros. (Alagappan et al., "Protocol-Aware Recovery for
//    Consensus-Based Storage", FAST 2018, store each entry's identifier separately and repair
//    entries from other servers. Here the server must be replaced.)
// 7. A log that has lost its end, or all of its files, is valid by these rules. A coordinator
//    therefore also keeps a watermark (log-watermark.ts).

import { EMPTY_BYTES } from '../base/bytes.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import type { File, Files } from '../env/files.ts';
import type { FileFormat } from '../env/header.ts';
import { discard, syncFile, syncNames } from '../env/sync.ts';
import { readLog, type SingleLog } from '../lsm/wal/replay.ts';
import { Durability, LogWriter } from '../lsm/wal/writer.ts';
import type { PersistRequest } from '../raft/effects.ts';
import { REPLACE_SERVER_ADVICE } from '../raft/follower.ts';
import { ByteWriter } from '../wire/byte-cursor.ts';
import { numbersOf, raftLogSeal, serverFileName } from './file-names.ts';
import { type LogPosition, LogWatermark, NO_LOG } from './log-watermark.ts';
import { type RaftChange, RaftImage, readChange, writeChange } from './raft-record.ts';

export const RAFT_FORMAT: FileFormat = {
  magic: 'FDB_RFT\0',
  version: 1,
  noun: 'a Raft log',
  links: ['zero: the first record replaces all earlier files', 'zero'],
};

/** A log of at least this size is rotated at the next snapshot. */
const ROTATE_BYTES = 1 << 14;
/** More files than this mean that the server keeps stopping before it can delete the old ones. */
const FILES_MAX = 4;

/** A persist request that is not durable yet, and the end of its record. */
interface PendingRequest extends LogPosition {
  readonly ticket: number;
  readonly sequence: number;
}

export class RaftStorage {
  /** The state that the records appended so far describe. */
  readonly image: RaftImage;
  readonly watermark: LogWatermark | undefined;
  readonly #files: Files;
  readonly #durability = new Durability(0);
  #scratch = new ByteWriter();
  readonly #oldNames: string[] = [];
  /** The recovered file, held open until it is durable. */
  readonly #recovered: File | undefined;
  #isReady = true;
  #writer: LogWriter | undefined;
  #number: number;
  #tickets = 0;
  /** The ticket that must be durable before the old files are deleted. */
  #deleteAt = 0;
  /** Oldest first. */
  readonly #requests: PendingRequest[] = [];
  #persisted = 0;
  /** The end of the last request that was recovered or has become durable. */
  #end: LogPosition;
  /** The last record whose sync was requested, and the last followed by an empty record. */
  #syncedTicket = 0;
  #confirmedTicket = 0;

  /**
   * Recovers the log and starts syncing it; see `ready`.
   * @throws FERRIS_CORRUPTION if the log is damaged; FERRIS_IO, FERRIS_UNSUPPORTED
   */
  static open(files: Files, keepsWatermark = false): RaftStorage {
    return new RaftStorage(files, keepsWatermark);
  }

  private constructor(files: Files, keepsWatermark: boolean) {
    this.#files = files;
    const numbers = numbersOf('raft-log', files.list());
    this.#number = numbers.at(-1) ?? 0;
    const { image, end } = recover(files, numbers);
    this.image = image;
    this.#end = end;
    this.watermark = keepsWatermark ? new LogWatermark(files, end) : undefined;
    for (const number of numbers) this.#oldNames.push(serverFileName('raft-log', number));
    if (numbers.length === 0) return;
    // Even an unusable file must survive until a newer one replaces it; see `recover`.
    syncNames(files);
    this.#isReady = false;
    if (end === NO_LOG) return;
    this.#recovered = files.open(serverFileName('raft-log', end.log));
    syncFile(this.#recovered);
  }

  /** True once everything recovered is durable. */
  get ready(): boolean {
    if (this.#isReady) return true;
    const file = this.#recovered;
    if (!this.#files.directoryDurable) return false;
    if (file !== undefined && file.durableBytes < file.size) return false;
    file?.close();
    if (file !== undefined && this.#oldNames.length > FILES_MAX) this.#deleteLeftovers(file.name);
    this.#isReady = true;
    return true;
  }

  /** The number of the last record appended, for comparison with `durableTicket`. */
  get ticket(): number {
    return this.#tickets;
  }

  /** The number of the last record that would survive a power failure. */
  get durableTicket(): number {
    return this.#durability.durableSequence;
  }

  /** The sequence number up to which all persist requests are durable. */
  get persistedSequence(): number {
    return this.#persisted;
  }

  /** Appends a request. Call `sync` to make it durable. @throws FERRIS_NO_SPACE, FERRIS_IO */
  persist(request: PersistRequest): void {
    this.#append(this.image.change(request));
    const { sequence } = request;
    const endBytes = (this.#writer as LogWriter).size;
    this.#requests.push({ ticket: this.#tickets, sequence, log: this.#number, endBytes });
  }

  /** Records the state machine's current generation. Throws the same errors as `persist`. */
  switchGeneration(generation: number): void {
    const { term, vote } = this.image;
    this.#append({
      isWhole: false,
      generation,
      term,
      vote,
      truncateAfter: undefined,
      snapshot: undefined,
      entries: [],
    });
  }

  /** Starts a sync of all records, unless one is in flight. @throws FERRIS_IO */
  sync(): void {
    const writer = this.#writer;
    if (writer === undefined || this.#syncedTicket === this.#tickets) return;
    if (writer.durableBytes < writer.syncRequestedBytes) return;
    this.#sync(writer);
  }

  /**
   * Checks for completed syncs. Returns true if a request became durable.
   * @throws FERRIS_IO; FERRIS_NO_SPACE if the watermark cannot be raised
   */
  advance(): boolean {
    const hasPersisted = this.#advanceLog();
    if (this.#isReady) this.watermark?.raise(this.#end);
    return hasPersisted;
  }

  /** Closes the files. Unsynced records may or may not become durable. */
  close(): void {
    this.#recovered?.close();
    this.#writer?.close();
    this.watermark?.close();
  }

  #advanceLog(): boolean {
    // Fast path: everything is durable and has already been reported.
    if (this.#confirmedTicket === this.#tickets) return false;
    const durable = this.#durability.advance();
    if (this.#deleteAt > 0 && durable >= this.#deleteAt) this.#deleteOld();
    const before = this.#persisted;
    while (this.#requests.length > 0 && (this.#requests[0]?.ticket as number) <= durable) {
      const request = this.#requests.shift() as PendingRequest;
      this.#persisted = request.sequence;
      this.#end = request;
    }
    if (durable === this.#tickets && this.#confirmedTicket < durable) this.#confirmDurable();
    this.sync();
    return this.#persisted > before;
  }

  #append(change: RaftChange): void {
    this.image.apply(change);
    const writer = this.#writer;
    // Rotate only once the current file is durable, because a crash could keep either of two.
    const mayRotate = this.#deleteAt === 0 && change.snapshot !== undefined;
    if (writer === undefined || (mayRotate && writer.size >= ROTATE_BYTES)) this.#startFile();
    else this.#write(writer, change);
  }

  #write(writer: LogWriter, change: RaftChange): void {
    this.#scratch.clear();
    writeChange(this.#scratch, change);
    const endBytes = writer.append(this.#scratch.written);
    this.#durability.wrote(writer, endBytes, ++this.#tickets, writer.syncRequestedBytes);
  }

  /** Starts a new file with a full record. */
  #startFile(): void {
    const old = this.#writer;
    old?.sync();
    const fileName = serverFileName('raft-log', ++this.#number);
    const fileNumber = raftLogSeal(this.#number);
    const links = { previousLog: 0, previousEndBytes: 0 };
    const log = { format: RAFT_FORMAT, fileName, fileNumber, createdMs: 0, ...links };
    const writer = LogWriter.create(this.#files, log);
    this.#write(writer, this.image.whole());
    this.#scratch = new ByteWriter(); // release a buffer that grew to hold the whole log
    if (old !== undefined) this.#oldNames.push(old.fileName);
    this.#writer = writer;
    this.#deleteAt = this.#tickets;
    this.#sync(writer);
  }

  #sync(writer: LogWriter): void {
    writer.sync();
    this.#syncedTicket = this.#tickets;
  }

  /** Appends the empty record of (6). If the disk is full, the next `advance` retries. */
  #confirmDurable(): void {
    try {
      this.#writer?.append(EMPTY_BYTES);
      this.#confirmedTicket = this.#tickets;
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_NO_SPACE')) throw error;
    }
  }

  /** Keeps the recovered file, and the newest one so that its number is not used again. */
  #deleteLeftovers(recovered: string): void {
    for (const name of this.#oldNames.splice(0, this.#oldNames.length - 1)) {
      if (name === recovered) this.#oldNames.unshift(name);
      else discard(this.#files, name);
    }
  }

  #deleteOld(): void {
    this.#deleteAt = 0;
    for (const name of this.#oldNames.splice(0)) discard(this.#files, name);
  }
}

/** Replays the newest usable file. If there is none, returns the state of a new server. */
function recover(files: Files, numbers: readonly number[]): { image: RaftImage; end: LogPosition } {
  for (const number of numbers.toReversed()) {
    const name = serverFileName('raft-log', number);
    const image = new RaftImage();
    const { log, endBytes } = replay(files, name, number, image);
    if (log.bad?.corrupt === true) throw corruptionError(name, log);
    if (log.records > 0) return { image, end: { log: number, endBytes } };
    // The power failed while this file was being created. The previous file has the same state, and
    // is deleted only once this one is durable. Only file 1 has no predecessor.
    if (number > 1 && number === numbers[0]) throw corruptionError(name, log);
  }
  return { image: new RaftImage(), end: NO_LOG };
}

/** Applies a file to `image`. `endBytes` is the end of its last record that is not empty. */
function replay(
  files: Files,
  fileName: string,
  number: number,
  image: RaftImage,
): { log: SingleLog; endBytes: number } {
  let endBytes = 0;
  const fileNumber = raftLogSeal(number);
  const log = readLog(files, { format: RAFT_FORMAT, fileName, fileNumber }, (payload, record) => {
    if (payload.length === 0) return;
    const change = readChange(payload);
    if (change.isWhole !== (endBytes === 0))
      throw new FerrisError(
        'FERRIS_CORRUPTION',
        'a Raft log must have exactly one full record, at its start',
      );
    image.apply(change);
    endBytes = record.offset + record.size;
  });
  return { log, endBytes };
}

function corruptionError(file: string, { bad, endBytes }: SingleLog): FerrisError {
  const offsetBytes = bad?.offset ?? endBytes;
  const reason = bad === undefined ? 'no records' : bad.reason;
  const message = `${file} is damaged at byte ${offsetBytes} (${reason}), which a crash cannot explain, so this server may have lost its vote; ${REPLACE_SERVER_ADVICE}`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file, offsetBytes }, bad?.cause);
}
