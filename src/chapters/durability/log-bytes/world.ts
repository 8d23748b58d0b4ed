// The world of the log bytes figure. A store logs five writes, and the reader can then
// append more, or edit any byte of the log.
//
//     writes ──> Store ──> log  ──change──>  log'  ──copy──> Store.open(mode)   one per mode
//                        original           edited                └──> recovered data
//
// Each recovery mode opens its own store on a copy of the files, so recovery cannot modify the log
// on display. Only events about logs are forwarded; memtable and manifest events are dropped.

import {
  concatBytes,
  type EngineEvent,
  equalBytes,
  FerrisError,
  type File,
  type Files,
  MemoryFiles,
  RecordFrame,
  type RecoveryMode,
  Store,
  type StoreOptions,
  type SyncMode,
  text,
  tracedFiles,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { type ClientOperation, toBatch } from '../../../systems/store/world.ts';

/** The script's writes. Each is a separate batch and therefore a separate record. */
export const WRITES: readonly ClientOperation[] = [
  ['crab', 'red'],
  ['eel', '7'],
  ['crab', 'blue'],
  ['eel', null],
  ['ray', '42'],
];

/** The limit on the log's size, so that a share link cannot flood the page. */
export const SHOWN_BYTES_MAX = 512;

export const DEFAULT_MODE = 'tolerate-torn-tail';

/** The default mode runs last so that a run ends on its outcome. The figure lists it first. */
export const MODES: readonly RecoveryMode[] = [
  'skip-corrupt',
  'point-in-time',
  'absolute',
  DEFAULT_MODE,
];

const SYNC: SyncMode = 'full';

/** The places through which a record passes, in order. */
export const PLACES = ['buffer', 'cache', 'disk'] as const;
export type Place = (typeof PLACES)[number];

/** An append that loses power once its record has `reached` a place. */
export interface Interruption {
  readonly do: 'interrupt';
  readonly key: string;
  readonly value: string;
  readonly reached: Place;
  /** The offset up to which the disk keeps a record that was in the page cache. */
  readonly end: number;
}

export type LogAction =
  /** Performs one of `WRITES`. Ignored once the log has been recovered or edited. */
  | { readonly do: 'write'; readonly write: number }
  /** Logs the reader's put, unless the log is damaged or would exceed `SHOWN_BYTES_MAX`. */
  | { readonly do: 'append'; readonly key: string; readonly value: string }
  | Interruption
  /** An interruption in the page cache that leaves half of the payload. */
  | { readonly do: 'tear'; readonly key: string; readonly value: string }
  /** Cuts the power between two appends. */
  | { readonly do: 'crash' }
  /** Recovers from the log's current bytes. Every edit also triggers a recovery. */
  | { readonly do: 'recover' }
  | { readonly do: 'set'; readonly offset: number; readonly value: number }
  | { readonly do: 'truncate'; readonly size: number }
  /** Appends a copy of a range of the log. */
  | { readonly do: 'copy'; readonly offset: number; readonly size: number }
  /** Restores the original bytes, without any torn record. */
  | { readonly do: 'mend' };

/** Events that the figure emits in addition to the engine's. */
export type LogFigureEvent =
  | { readonly type: 'log.write'; readonly sync: SyncMode; readonly write: number }
  /** The log writer traces nothing until it writes a record, so these two are derived from that. */
  | { readonly type: 'log.frame'; readonly operation: ClientOperation; readonly bytes: Uint8Array }
  | { readonly type: 'log.checksum' }
  | { readonly type: 'log.reject'; readonly reason: 'damaged' | 'full' }
  /** The power failed, and the file kept `size` bytes. */
  | { readonly type: 'log.cut'; readonly size: number }
  /** The figure returned to the `size` bytes that preceded the torn record. */
  | { readonly type: 'log.discard'; readonly size: number }
  /** The reader edited the log's bytes directly. */
  | {
      readonly type: 'log.change';
      readonly sync: SyncMode;
      readonly offset: number;
      readonly bytes: Uint8Array;
      readonly size: number;
    }
  | { readonly type: 'log.open'; readonly case: RecoveryMode }
  /** The result of a recovery: all keys and values, or the error. */
  | {
      readonly type: 'log.outcome';
      readonly case: RecoveryMode;
      readonly entries: readonly (readonly [key: string, value: string])[];
      readonly error?: { readonly code: string; readonly message: string };
    };

export type LogEvent = EngineEvent | LogFigureEvent;

/** The memtable is tiny because every recovery allocates a new one. */
const OPTIONS: Omit<StoreOptions, 'files'> = { memtableBytes: 4096 };
const WAL = /\.wal$/;

/** The store that writes the log, and an editable copy of its bytes. */
export class LogWorld {
  readonly #files = new MemoryFiles();
  readonly #trace: (event: LogEvent) => void;
  readonly #store: Store;
  #isWriting = true;
  #isMuted = false;
  #bytes = new Uint8Array(0);
  /** The reader's put, while the store logs it. */
  #appending: ClientOperation | undefined;
  /** Set if the power fails before the store writes that put's record. */
  #staysInBuffer = false;
  readonly #logged: ClientOperation[] = [];
  /** The files of the store that lost power, while its torn log is on display. */
  #torn: Files | undefined;

  constructor({ trace }: Context<LogEvent>) {
    this.#trace = (event) => this.#isMuted || trace(event);
    const files = tracedFiles(this.#files, (event) => this.#onFileEvent(event));
    this.#store = Store.open({ ...OPTIONS, files, trace: (event) => this.#onEvent(event) });
  }

  apply(action: LogAction): void {
    if (action.do === 'write') {
      this.#write(action.write);
      return;
    }
    this.#stopWriting();
    if ('key' in action) {
      const operation: ClientOperation = [action.key, action.value];
      if (!this.#accepts(operation)) return;
      if (action.do === 'append') this.#append(operation);
      else this.#interrupt(operation, action.do === 'tear' ? undefined : action);
    } else if (action.do === 'crash') this.#trace({ type: 'log.cut', size: this.#bytes.length });
    else if (action.do === 'mend' && this.#torn) this.#discard();
    else this.#change(action);
    for (const mode of MODES) this.#recover(mode);
  }

  #write(write: number): void {
    if (!this.#isWriting) return;
    this.#trace({ type: 'log.write', sync: SYNC, write });
    this.#log(WRITES[write] as ClientOperation);
  }

  #log(operation: ClientOperation): void {
    this.#store.write(toBatch([operation]), SYNC);
    this.#logged.push(operation);
  }

  /** Reports whether the operation may be logged, and traces the reason if it may not. */
  #accepts(operation: ClientOperation): boolean {
    const isDamaged = !equalBytes(this.#bytes, this.#written()) || this.#torn !== undefined;
    const size = this.#bytes.length + RecordFrame.size + toBatch([operation]).size;
    if (!isDamaged && size <= SHOWN_BYTES_MAX) return true;
    this.#trace({ type: 'log.reject', reason: isDamaged ? 'damaged' : 'full' });
    return false;
  }

  #append(operation: ClientOperation): void {
    this.#appending = operation;
    this.#log(operation);
    this.#appending = undefined;
    this.#bytes = this.#written();
  }

  /** A second store with the same log loses power, so that the first can continue afterward. */
  #interrupt(operation: ClientOperation, moment: Interruption | undefined): void {
    const torn = new MemoryFiles();
    const files = tracedFiles(torn, (event) => this.#appending && this.#onFileEvent(event));
    const trace = (event: EngineEvent) => this.#appending && this.#onEvent(event);
    const store = Store.open({ ...OPTIONS, files, trace });
    for (const earlier of this.#logged) store.write(toBatch([earlier]), SYNC);
    const batch = toBatch([operation]);
    const reached = moment?.reached ?? 'cache';
    this.#appending = operation;
    this.#staysInBuffer = reached === 'buffer';
    store.write(batch, reached === 'disk' ? SYNC : 'none');
    this.#appending = undefined;
    this.#staysInBuffer = false;
    const written = this.#written(torn);
    const cached = moment?.end ?? written.length - Math.ceil(batch.size / 2);
    const end = { buffer: 0, cache: cached, disk: written.length }[reached];
    if (end >= written.length) this.#adopt(operation);
    else if (end > written.length - RecordFrame.size - batch.size) {
      this.#torn = torn;
      this.#bytes = written.slice(0, end);
    }
    this.#trace({ type: 'log.cut', size: this.#bytes.length });
  }

  /** Gives the first store a record that has survived the second one's power cut. */
  #adopt(operation: ClientOperation): void {
    this.#isMuted = true;
    this.#append(operation);
    this.#isMuted = false;
  }

  #discard(): void {
    this.#torn = undefined;
    this.#bytes = this.#written();
    this.#trace({ type: 'log.discard', size: this.#bytes.length });
  }

  /** Only the reader's writes have events for framing and checksumming. */
  #onFileEvent(event: EngineEvent): void {
    if (event.type !== 'file.append' || !WAL.test(event.file)) return;
    if (this.#appending && event.offset > 0) {
      this.#trace({ type: 'log.frame', operation: this.#appending, bytes: event.bytes });
      this.#trace({ type: 'log.checksum' });
      if (this.#staysInBuffer) {
        this.#appending = undefined;
        return;
      }
    }
    this.#trace(event);
  }

  #change(action: LogAction): void {
    const before = this.#bytes;
    const after = changed(action, before, () => this.#written());
    if (after === undefined || equalBytes(before, after)) return;
    this.#bytes = after;
    const offset = firstDifference(before, after);
    const end = after.length === before.length ? lastDifference(before, after) : after.length;
    const bytes = after.slice(offset, end);
    this.#trace({ type: 'log.change', sync: SYNC, offset, bytes, size: after.length });
  }

  /** Opens a store on a copy of the files, including the edited log, and traces the outcome. */
  #recover(mode: RecoveryMode): void {
    this.#trace({ type: 'log.open', case: mode });
    try {
      const trace = (event: EngineEvent) => this.#onEvent(event);
      const store = Store.open({ ...OPTIONS, files: this.#copy(), recovery: mode, trace });
      this.#trace({ type: 'log.outcome', case: mode, entries: entriesOf(store) });
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      const { code, message } = error;
      this.#trace({ type: 'log.outcome', case: mode, entries: [], error: { code, message } });
    }
  }

  #onEvent(event: EngineEvent): void {
    if (event.type.startsWith('wal.')) this.#trace(event);
  }

  /** Ends the script's writes, and copies the log for editing. */
  #stopWriting(): void {
    if (!this.#isWriting) return;
    this.#isWriting = false;
    this.#bytes = this.#written();
  }

  #written(files: Files = this.#files): Uint8Array<ArrayBuffer> {
    const name = files.list().find((file) => WAL.test(file));
    return name === undefined ? new Uint8Array(0) : readAll(files, name);
  }

  #copy(): Files {
    const copy = new MemoryFiles();
    const files = this.#torn ?? this.#files;
    for (const name of files.list()) {
      const file: File = copy.create(name);
      file.append(WAL.test(name) ? this.#bytes : readAll(files, name));
      file.close();
    }
    return copy;
  }
}

/** Returns the log's bytes after the action, or undefined if the action does not apply. */
function changed(
  action: LogAction,
  before: Uint8Array<ArrayBuffer>,
  written: () => Uint8Array<ArrayBuffer>,
): Uint8Array<ArrayBuffer> | undefined {
  switch (action.do) {
    case 'set':
      return before[action.offset] === undefined
        ? undefined
        : before.with(action.offset, action.value);
    case 'truncate':
      return action.size < before.length ? before.slice(0, action.size) : undefined;
    case 'copy': {
      const part = before.subarray(action.offset, action.offset + action.size);
      return concatBytes(before, part).slice(0, SHOWN_BYTES_MAX);
    }
    case 'mend':
      return written();
    default:
      return undefined;
  }
}

function firstDifference(a: Uint8Array, b: Uint8Array): number {
  const shorter = Math.min(a.length, b.length);
  for (let at = 0; at < shorter; at++) if (a[at] !== b[at]) return at;
  return shorter;
}

/** Returns the index after the last byte at which two arrays of equal length differ. */
function lastDifference(a: Uint8Array, b: Uint8Array): number {
  let end = a.length;
  while (end > 0 && a[end - 1] === b[end - 1]) end--;
  return end;
}

function readAll(files: Files, name: string): Uint8Array<ArrayBuffer> {
  const file = files.open(name);
  const bytes = new Uint8Array(file.size);
  file.read(0, bytes);
  file.close();
  return bytes;
}

function entriesOf(store: Store): [string, string][] {
  const entries: [string, string][] = [];
  const scan = store.scan({});
  while (scan.next()) entries.push([text(scan.key), text(scan.value)]);
  return entries;
}
