// An on-disk state machine: an LSM store (engine/lsm) under a prefix of the node's files.
//
//     key in the store          value
//     00 'm'                    applied index u64 | state hash u32
//     00 's' | client u32       the client's last request number and result
//     01 | key                  the value of a user key
//
// 1. Each entry is one atomic batch that includes the applied index and the session, so a command
//    is applied exactly once, even across crashes.
// 2. The store's WAL is not synced. Writes lost in a crash are replayed from the Raft log, which
//    reaches back to the newest snapshot, and the snapshot covers only durable state.
// 3. A snapshot is a checkpoint: the memtable is flushed, and the tables are pinned and written as
//    a backup stream (lsm/backup-stream.ts) while the store continues to accept writes.
// 4. `restore` writes those files under the prefix of a new generation. The Raft log records the
//    current generation, so an interrupted restore leaves only unused files.
// 5. No two generations on a server use the same WAL number; see `reserveFileNumbers`.

import { concatBytes } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { layout, u32, u64, viewOf } from '../../base/layout.ts';
import { putU32, putU64 } from '../../base/little-endian.ts';
import { fixedClock } from '../../env/clock.ts';
import type { Files } from '../../env/files.ts';
import { prefixedFiles } from '../../env/prefixed-files.ts';
import { discard } from '../../env/sync.ts';
import { BackupFiles } from '../../lsm/backup.ts';
import { BackupWriter } from '../../lsm/backup-stream.ts';
import { Batch } from '../../lsm/batch.ts';
import { parseFileName } from '../../lsm/file-names.ts';
import { reserveFileNumbers } from '../../lsm/manifest/manifest.ts';
import type { TuningOptions } from '../../lsm/options.ts';
import { Restorer } from '../../lsm/restorer.ts';
import { Store } from '../../lsm/store.ts';
import type { Entry, LogIndex } from '../../raft/message.ts';
import { generationPrefix, inGeneration } from '../../replication/file-names.ts';
import type { FrozenState, MachineContext } from '../../replication/state-machine.ts';
import { ByteReader, ByteWriter } from '../../wire/byte-cursor.ts';
import { type Answer, decodeCommand, execute, foldState, type KeyValues } from './commands.ts';
import { checkSession, readSession, type Session, writeSession } from './sessions.ts';
import type { Applied, KeyValue, StateMachine, StateMachineKind } from './state-machine.ts';

/** The record of the last applied entry. */
const Progress = layout('progress', {
  index: u64('the last entry that was applied', 'sequence'),
  stateHash: u32('running hash of all applied commands', 'checksum'),
});

const PROGRESS_KEY = Uint8Array.of(0, 0x6d);
const SESSION_PREFIX = Uint8Array.of(0, 0x73);
const USER_PREFIX = Uint8Array.of(1);

/** The bytes of a table that are copied into a snapshot at a time. */
const PIECE_BYTES = 1 << 16;
const WORK_ENTRIES = 256;

/** Small sizes, because several servers share a browser page and most of their state is recent. */
const TUNING: TuningOptions = { memtableBytes: 1 << 18, logBytes: 1 << 20, tableBytes: 1 << 18 };

/** The store's tuning options, plus those of the state machine. */
export interface StoreMachineOptions extends TuningOptions {
  /** Emit the store's trace events, which are numerous. Default false. */
  readonly traced?: boolean;
}

class StoreMachine implements StateMachine, KeyValues {
  appliedIndex: LogIndex;
  stateHash: number;
  readonly #store: Store;
  readonly #batch = new Batch();
  readonly #scratch = new ByteWriter(256);
  /** The sequence number that must be flushed before the next snapshot. */
  #flushTo: number | undefined;

  constructor(files: Files, context: MachineContext, options: StoreMachineOptions) {
    const { traced, ...tuning } = options;
    const trace = traced === true ? context.trace : undefined;
    this.#store = Store.open({
      ...TUNING,
      files,
      trace,
      sync: 'none',
      driven: true,
      blockCacheBytes: 1 << 20,
      ...tuning,
    });
    const { index, stateHash } = progressIn(this.#store.get(PROGRESS_KEY));
    this.appliedIndex = index;
    this.stateHash = stateHash;
  }

  apply(entry: Entry): Applied | undefined {
    this.#batch.clear();
    const applied = entry.kind === 'command' ? this.#command(entry.data) : undefined;
    this.appliedIndex = entry.index;
    const progress = new Uint8Array(Progress.size);
    putU64(progress, Progress.at.index, this.appliedIndex);
    putU32(progress, Progress.at.stateHash, this.stateHash);
    this.#batch.put(PROGRESS_KEY, progress);
    this.#store.write(this.#batch, 'none');
    return applied;
  }

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#store.get(concatBytes(USER_PREFIX, key));
  }

  /** Adds a put to the batch of the entry being applied. */
  put(key: Uint8Array, value: Uint8Array): void {
    this.#batch.put(concatBytes(USER_PREFIX, key), value);
  }

  /** Adds a delete to the batch of the entry being applied. */
  delete(key: Uint8Array): void {
    this.#batch.delete(concatBytes(USER_PREFIX, key));
  }

  list(limit: number): KeyValue[] {
    const scan = this.#store.scan({ prefix: USER_PREFIX, limit });
    const found: KeyValue[] = [];
    while (scan.next()) found.push({ key: scan.key.slice(1), value: scan.value.slice() });
    scan.close();
    return found;
  }

  freeze(): FrozenState | undefined {
    this.#flushTo ??= this.#store.lastSequence;
    if (!this.#store.flush(this.#flushTo)) return undefined;
    this.#flushTo = undefined;
    const pinned = this.#store.pinTables();
    const snapshot = { sequence: pinned.version.lastSequence, release() {} };
    const { index, stateHash } = progressIn(this.#store.get(PROGRESS_KEY, snapshot));
    const backup = new BackupFiles(pinned, fixedClock(0));
    return { index, stateHash, parts: streamOf(backup), close: () => backup.close() };
  }

  get workDue(): boolean {
    return this.#store.workDue;
  }

  work(): void {
    this.#store.work(WORK_ENTRIES);
  }

  close(): void {
    this.#store.close();
  }

  #command(data: Uint8Array): Applied {
    const command = decodeCommand(data);
    const { client, request, call } = command;
    const sessionKey = keyOfSession(client);
    const found = this.#store.get(sessionKey);
    const session = found === undefined ? undefined : readSession(new ByteReader(found));
    const verdict = checkSession(session, request);
    const duplicate = verdict !== 'apply';
    const answer = duplicate ? verdict : execute(command, this);
    if (!duplicate) this.#writeSession(sessionKey, { request, answer: answer as Answer });
    const known = answer === 'stale' ? undefined : answer;
    this.stateHash = foldState(this.stateHash, data, known);
    return { client, request, call, duplicate, answer: known };
  }

  #writeSession(key: Uint8Array, session: Session): void {
    this.#scratch.clear();
    writeSession(this.#scratch, session);
    this.#batch.put(key, this.#scratch.written);
  }
}

/** Returns the on-disk kind of state machine, with these options. */
export function storeMachine(options: StoreMachineOptions = {}): StateMachineKind {
  return {
    id: 2,
    keepsFiles: true,
    open: (context) => new StoreMachine(filesOf(context), context, options),
    restore(context, parts) {
      const taken = highestFileNumber(context);
      discardGenerations(context, (generation) => generation === context.generation);
      const files = filesOf(context);
      const restorer = new Restorer(files);
      for (const part of parts) restorer.push(part);
      restorer.finish();
      reserveFileNumbers(files, fixedClock(0), taken);
      return new StoreMachine(files, context, options);
    },
    discardOthers(context) {
      discardGenerations(context, (generation) => generation !== context.generation);
    },
  };
}

/** Yields the files of a backup as one stream. */
function* streamOf(backup: BackupFiles): Generator<Uint8Array, void, void> {
  const writer = new BackupWriter();
  yield writer.header(0);
  for (const { name, sizeBytes } of backup.list) {
    yield writer.file(name, sizeBytes);
    for (let at = 0; at < sizeBytes; at += PIECE_BYTES)
      yield writer.bytes(backup.read(name, at, PIECE_BYTES));
  }
  yield writer.trailer();
}

function filesOf({ files, generation }: MachineContext): Files {
  return prefixedFiles(files, generationPrefix(generation));
}

function discardGenerations(
  { files }: MachineContext,
  which: (generation: number) => boolean,
): void {
  for (const name of files.list()) {
    const generation = inGeneration(name)?.generation;
    if (generation !== undefined && which(generation)) discard(files, name);
  }
}

/** Returns the highest file number in any generation. */
function highestFileNumber({ files }: MachineContext): number {
  let taken = 0;
  for (const name of files.list()) {
    const inside = inGeneration(name);
    const file = inside === undefined ? undefined : parseFileName(inside.name);
    taken = Math.max(taken, file?.number ?? 0);
  }
  return taken;
}

function progressIn(bytes: Uint8Array | undefined): { index: LogIndex; stateHash: number } {
  if (bytes === undefined) return { index: 0, stateHash: 0 };
  if (bytes.length === Progress.size) return Progress.read(viewOf(bytes), 0);
  throw new FerrisError('FERRIS_CORRUPTION', "the store's applied-index record is corrupt");
}

function keyOfSession(client: number): Uint8Array {
  const number = new Uint8Array(4);
  viewOf(number).setUint32(0, client);
  return concatBytes(SESSION_PREFIX, number);
}
