// Writes, sends, receives and verifies snapshot files (see snapshot-format.ts for the layout).
//
// The file is also the transfer format: a follower receives the same bytes, chunk by chunk, and
// stores them under the same name.
//
// 1. A snapshot takes effect when the Raft log has a mark with its index. The mark is written after
//    the file is durable, so a file without a mark is a leftover from a crash.
// 2. The previous snapshot is deleted only once the mark is durable, so one is always valid.
// 3. The trailer is written last, and its checksum covers everything except the header, which has
//    its own. A file without a valid trailer is not a snapshot.
// 4. A chunk that does not continue the file is ignored. The leader learns the expected offset and
//    resumes from there.
// 5. A snapshot is verified before it is sent, because a follower would reject a corrupt one and
//    request it again forever. The sender stops instead, and another server becomes the leader.

import { crc32 } from '../base/crc32.ts';
import { FerrisError, isFerrisError } from '../base/errors.ts';
import { viewOf } from '../base/layout.ts';
import type { File, Files } from '../env/files.ts';
import { decodeHeader, encodeHeader, HEADER_BYTES } from '../env/header.ts';
import { discard, syncFile, syncNames } from '../env/sync.ts';
import type { ReceivedChunk, SnapshotSource } from '../raft/effects.ts';
import { REPLACE_SERVER_ADVICE } from '../raft/follower.ts';
import type { LogIndex } from '../raft/message.ts';
import { numbersOf, serverFileName } from './file-names.ts';
import { SNAPSHOT_FORMAT, SnapshotTrailer } from './snapshot-format.ts';
import type { FrozenState } from './state-machine.ts';

/** The size of each read from a snapshot. */
const PIECE_BYTES = 1 << 16;

/** Writes a frozen state to a snapshot file, one part at a time. */
export class SnapshotWriter {
  readonly index: LogIndex;
  readonly file: File;
  readonly #files: Files;
  readonly #frozen: FrozenState;
  readonly #machine: number;
  #bodyBytes = 0;
  #crc = 0;
  #isWritten = false;

  /** @throws FERRIS_NO_SPACE, FERRIS_IO */
  constructor(files: Files, frozen: FrozenState, machine: number) {
    this.index = frozen.index;
    this.#files = files;
    this.#frozen = frozen;
    this.#machine = machine;
    const name = serverFileName('snapshot', frozen.index);
    discard(files, name);
    this.file = files.create(name);
    const links = { linkA: frozen.stateHash, linkB: 0 };
    this.file.append(
      encodeHeader(SNAPSHOT_FORMAT, { fileNumber: frozen.index, createdMs: 0, ...links }),
    );
  }

  get isWritten(): boolean {
    return this.#isWritten;
  }

  /** True once the complete file would survive a power failure. */
  get isDurable(): boolean {
    return this.#isWritten && isDurable(this.#files, this.file);
  }

  /** Writes the next part, or finishes and syncs the file. @throws FERRIS_NO_SPACE, FERRIS_IO */
  work(): void {
    const next = this.#frozen.parts.next();
    if (next.done === true) {
      this.#finish();
      return;
    }
    this.file.append(next.value);
    this.#bodyBytes += next.value.length;
    this.#crc = crc32(next.value, 0, next.value.length, this.#crc);
  }

  /** Stops writing and deletes the file. */
  abandon(): void {
    this.#frozen.close();
    this.file.close();
    discard(this.#files, this.file.name);
  }

  #finish(): void {
    const bytes = new Uint8Array(SnapshotTrailer.size);
    const view = viewOf(bytes);
    SnapshotTrailer.write(view, 0, {
      machine: this.#machine,
      reserved: 0,
      bodyBytes: this.#bodyBytes,
      reserved2: 0,
      crc: 0,
    });
    const crc = crc32(bytes, 0, SnapshotTrailer.at.crc, this.#crc);
    view.setUint32(SnapshotTrailer.at.crc, crc, true);
    this.file.append(bytes);
    syncFile(this.file);
    syncNames(this.#files);
    this.#frozen.close();
    this.#isWritten = true;
  }
}

/** The snapshots of one server. */
export class SnapshotFiles implements SnapshotSource {
  readonly #files: Files;
  #newest: { readonly index: LogIndex; readonly totalBytes: number } | undefined;
  #open: File | undefined;
  #receiving: File | undefined;
  /** The index of the snapshot being received, until its last chunk arrives; otherwise 0. */
  #partialIndex: LogIndex = 0;

  constructor(files: Files) {
    this.#files = files;
  }

  newest(): { readonly index: LogIndex; readonly totalBytes: number } | undefined {
    return this.#newest;
  }

  /** @throws FERRIS_CORRUPTION at offset 0 if the file is damaged; FERRIS_NOT_FOUND, FERRIS_IO */
  read(index: LogIndex, offsetBytes: number, sizeBytes: number): Uint8Array<ArrayBuffer> {
    const name = serverFileName('snapshot', index);
    if (offsetBytes === 0) this.#check(index);
    if (this.#open?.name !== name) {
      this.#open?.close();
      this.#open = undefined; // `open` throws if the file has been deleted
      this.#open = this.#files.open(name);
    }
    const bytes = new Uint8Array(sizeBytes);
    return bytes.subarray(0, this.#open.read(offsetBytes, bytes));
  }

  /** Makes a durable snapshot the one that is sent to followers, and returns its size. */
  publish(index: LogIndex): number {
    const file = this.#files.open(serverFileName('snapshot', index));
    this.#newest = { index, totalBytes: file.size };
    file.close();
    return this.#newest.totalBytes;
  }

  /** Deletes the snapshots before `index`. */
  dropBefore(index: LogIndex): void {
    this.#closeReader();
    for (const number of numbersOf('snapshot', this.#files.list()))
      if (number < index) this.#drop(serverFileName('snapshot', number));
  }

  /** Deletes every snapshot except `index` (0 deletes all). Call only at startup. */
  dropOthers(index: LogIndex): void {
    for (const number of numbersOf('snapshot', this.#files.list()))
      if (number !== index) this.#drop(serverFileName('snapshot', number));
  }

  /**
   * Deletes the file left by an interrupted transfer. A file at or below `appliedIndex` is kept,
   * because this server may since have written its own snapshot under that name.
   */
  dropPartial(appliedIndex: LogIndex): void {
    if (this.#partialIndex <= appliedIndex) return;
    this.#receiving?.close();
    this.#receiving = undefined;
    this.#drop(serverFileName('snapshot', this.#partialIndex));
    this.#partialIndex = 0;
  }

  /** Stores a chunk. Returns true if it was the last. @throws FERRIS_NO_SPACE, FERRIS_IO */
  receive({ meta, offsetBytes, totalBytes, bytes }: ReceivedChunk): boolean {
    const name = serverFileName('snapshot', meta.index);
    if (offsetBytes === 0) this.#beginReceiving(name);
    const file = this.#receiving;
    if (file?.name !== name || file.size !== offsetBytes) return false;
    file.append(bytes);
    this.#partialIndex = file.size < totalBytes ? meta.index : 0;
    if (file.size < totalBytes) return false;
    syncFile(file);
    syncNames(this.#files);
    return true;
  }

  /** True once the received bytes would survive a power failure. */
  get isReceivedDurable(): boolean {
    return this.#receiving !== undefined && isDurable(this.#files, this.#receiving);
  }

  /** Reports whether a snapshot is intact and belongs to this kind of state machine. */
  isValid(index: LogIndex, machine: number): boolean {
    try {
      this.#check(index, machine);
      return true;
    } catch (error) {
      if (isFerrisError(error, 'FERRIS_CORRUPTION')) return false;
      throw error;
    }
  }

  /** Yields the body of a snapshot. @throws FERRIS_CORRUPTION, FERRIS_NOT_FOUND, FERRIS_IO */
  *parts(index: LogIndex, machine: number): Generator<Uint8Array, void, void> {
    this.#check(index, machine);
    const file = this.#files.open(serverFileName('snapshot', index));
    try {
      const end = file.size - SnapshotTrailer.size;
      for (let at = HEADER_BYTES; at < end; at += PIECE_BYTES) {
        const piece = new Uint8Array(Math.min(PIECE_BYTES, end - at));
        file.read(at, piece);
        yield piece;
      }
    } finally {
      file.close();
    }
  }

  /**
   * Opens a recovered snapshot and starts syncing it. The caller watches its `durableBytes`.
   * @throws FERRIS_CORRUPTION, FERRIS_IO
   */
  syncRecovered(index: LogIndex): File {
    const name = serverFileName('snapshot', index);
    if (!this.#files.exists(name)) throw damaged(name, 'is missing');
    const file = this.#files.open(name);
    syncFile(file);
    return file;
  }

  /** Deletes a file. A transfer that reads it gets FERRIS_NOT_FOUND and switches to a newer one. */
  #drop(name: string): void {
    if (this.#open?.name === name) {
      this.#open.close();
      this.#open = undefined;
    }
    discard(this.#files, name);
  }

  /** Closes the files, abandoning any snapshot that is being received. */
  close(): void {
    this.#closeReader();
    this.#receiving?.close();
  }

  #closeReader(): void {
    this.#open?.close();
    this.#open = undefined;
  }

  #beginReceiving(name: string): void {
    this.#receiving?.close();
    this.#drop(name);
    this.#receiving = this.#files.create(name);
  }

  /** @throws FERRIS_CORRUPTION */
  #check(index: LogIndex, machine?: number): void {
    const name = serverFileName('snapshot', index);
    const file = this.#files.open(name);
    try {
      if (file.size < HEADER_BYTES + SnapshotTrailer.size) throw damaged(name, 'is truncated');
      const header = new Uint8Array(HEADER_BYTES);
      file.read(0, header);
      const { fileNumber } = decodeHeader(SNAPSHOT_FORMAT, header, name);
      if (fileNumber !== index) throw damaged(name, `contains the snapshot at index ${fileNumber}`);
      checkTrailer(file, machine);
    } finally {
      file.close();
    }
  }
}

function checkTrailer(file: File, machine: number | undefined): void {
  const trailer = new Uint8Array(SnapshotTrailer.size);
  const end = file.size - trailer.length;
  file.read(end, trailer);
  const view = viewOf(trailer);
  const covered = crcOf(file, HEADER_BYTES, end);
  const crc = crc32(trailer, 0, SnapshotTrailer.at.crc, covered);
  if (view.getUint32(SnapshotTrailer.at.crc, true) !== crc)
    throw damaged(file.name, 'has a wrong checksum');
  if (machine !== undefined && view.getUint32(SnapshotTrailer.at.machine, true) !== machine)
    throw damaged(file.name, 'belongs to another kind of state machine');
}

function crcOf(file: File, from: number, to: number): number {
  const piece = new Uint8Array(Math.min(PIECE_BYTES, to - from));
  let crc = 0;
  for (let at = from; at < to;) {
    const read = file.read(at, piece.subarray(0, Math.min(piece.length, to - at)));
    crc = crc32(piece, 0, read, crc);
    at += read;
  }
  return crc;
}

function isDurable(files: Files, file: File): boolean {
  return file.durableBytes === file.size && files.directoryDurable;
}

function damaged(file: string, what: string): FerrisError {
  const message = `${file} ${what}; ${REPLACE_SERVER_ADVICE}`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file });
}
