// The protocol between a page and the worker that runs its store.
//
// Every request has an ID and receives one response with that ID. Most requests call the backend
// method of the same name. Both sides derive their format from `DATA_CALLS` and `ADMIN_CALLS`:
//
//     flush()               { id, call: 'flush' }
//     nextPage(7)           { id, call: 'nextPage', body: 7 }
//     has(key, snapshot)    { id, call: 'has', body: { key, snapshot } }
//
// Tabs of different releases also use this protocol, so these names must not change.
//
// The writes of one event-loop tick are sent as one buffer, which is transferred instead of copied:
//
//    +------------+---------+------------+---------+-- - -
//    | length u32 | batch 1 | length u32 | batch 2 |
//    +------------+---------+------------+---------+-- - -
//
// The worker passes views of this buffer to the store. A batch is therefore encoded only once, in
// the page, and those bytes become the payload of the log record.

import { copyOf, EMPTY_BYTES } from '../../base/bytes.ts';
import { type ErrorCode, type ErrorPlace, FerrisError } from '../../base/errors.ts';
import { viewOf } from '../../base/layout.ts';
import type { SyncMode } from '../../lsm/options.ts';
import type { RepairReport } from '../../lsm/repair.ts';
import type { RestoreReport } from '../../lsm/restorer.ts';
import type { EngineEvent } from '../../trace/events.ts';
import {
  ADMIN_CALLS,
  type Administration,
  type Backend,
  type BackendFacts,
  type ParameterNames,
  type SnapshotId,
  type Ticket,
} from '../backend.ts';
import type { LocalOptions } from '../local/open-local.ts';
import { soon } from '../scheduling.ts';

/** The store options that can be sent to a worker, which excludes functions. */
type RemoteOptions = Omit<LocalOptions, 'clock' | 'trace' | 'merge' | 'compactionFilter'>;

/** The members of `Backend` that the calling side implements by itself or omits. */
type Unsent = 'facts' | 'admin' | 'direct' | 'markBackground' | 'begun' | 'isLost' | 'crash';

/** The methods whose arguments and results are sent as they are. */
export type Methods = Required<Omit<Backend, Unsent | keyof CustomCalls>> & Administration;
export type MethodName = keyof Methods;

const DATA_CALLS: ParameterNames<Omit<Methods, keyof Administration>> = {
  get: ['key', 'snapshot'],
  getMany: ['keys', 'snapshot'],
  has: ['key', 'snapshot'],
  scanPage: ['range', 'snapshot'],
  openScan: ['range', 'snapshot'],
  nextPage: ['scan'],
  closeScan: ['scan'],
  commit: ['commit', 'sync'],
  watch: ['id', 'key', 'seen'],
  watchRange: ['id', 'start', 'end', 'ignoresExpiry'],
  cancelWatch: ['id'],
  snapshot: [],
  releaseSnapshot: ['id'],
  positionOf: ['snapshot'],
  receiptsOf: ['writer'],
  reopenIfFailed: [],
  close: [],
};

/** The calls to an open database that have a custom format. */
export interface CustomCalls {
  write: {
    request: {
      group: Uint8Array<ArrayBuffer>;
      sync: SyncMode | undefined;
      /** Set only if the group consists of one batch; see operations.ts. */
      openEnded: readonly number[] | undefined;
      /** The tickets of the batches that have one, by index. */
      tickets?: readonly (Ticket | undefined)[] | undefined;
    };
    /** The sequence number of the group's last entry, if a worker knows it. A tab sends none. */
    response: number | undefined;
  };
  /** The gets of one tick. Keys are joined into one buffer, as are the values if they are small. */
  getJoined: {
    request: { keys: Uint8Array<ArrayBuffer>; snapshot: SnapshotId | undefined };
    response: Uint8Array | (Uint8Array | undefined)[];
  };
  /** Takes a snapshot under an ID that the page chose, so that the page need not wait. */
  snapshotNow: { request: SnapshotId; response: undefined };
}

/** The calls that only a worker serves. */
export interface StorageCalls {
  open: {
    request: { name: string; options: RemoteOptions; traced: boolean; notes?: readonly string[] };
    response: BackendFacts & { sequence: number };
  };
  /** Applies saved writes (replay.ts), as `open` does, and returns the last sequence number. */
  replay: { request: readonly string[]; response: number };
  lastSequence: { request: undefined; response: number };
  /** Starts a restore, which needs no open database. `restorePart` and `restoreEnd` follow. */
  restoreBegin: { request: { name: string }; response: undefined };
  restorePart: { request: Uint8Array; response: undefined };
  restoreEnd: { request: undefined; response: RestoreReport };
  repair: { request: { name: string; force?: boolean | undefined }; response: RepairReport };
}

/** The request and response types of every call. */
export type Calls = CustomCalls &
  StorageCalls & {
    [N in MethodName]: { request: unknown; response: Awaited<ReturnType<Methods[N]>> };
  };

export type CallName = keyof Calls;

/** A message from the page to the worker. */
export type Request = {
  [N in CallName]: { id: number; call: N; body: Calls[N]['request'] };
}[CallName];

/** A message from the worker to the page. */
export type WorkerResponse =
  | { readonly id: number; readonly ok: true; readonly body: unknown }
  | { readonly id: number; readonly ok: false; readonly error: WireError }
  | { readonly events: readonly EngineEvent[] }
  | { readonly removed: WireError };

/** A `FerrisError` in a form that survives structured cloning. */
export interface WireError {
  readonly code: ErrorCode | undefined;
  readonly message: string;
  readonly place: ErrorPlace;
}

/** Returns the body of a request that calls a method. */
export function bodyOf<N extends MethodName>(call: N, args: Parameters<Methods[N]>): unknown {
  const names = parametersOf(call);
  if (names.length <= 1) return args[0];
  const body: Record<string, unknown> = {};
  for (const [i, name] of names.entries()) body[name] = args[i];
  return body;
}

/** The inverse of `bodyOf`. @throws FERRIS_UNSUPPORTED for a call that a later release added */
export function argumentsOf(call: MethodName, body: unknown): unknown[] {
  const names = parametersOf(call);
  return names.length === 1 ? [body] : names.map((name) => Reflect.get(body as object, name));
}

function parametersOf(call: MethodName): readonly string[] {
  const names = Reflect.get(DATA_CALLS, call) ?? Reflect.get(ADMIN_CALLS, call);
  if (Array.isArray(names)) return names;
  const message = `the tab or worker that runs the database does not support ${call}; reload all tabs of this site`;
  throw new FerrisError('FERRIS_UNSUPPORTED', message);
}

/** Joins batches or keys into one buffer of length-prefixed parts. */
export function joinGroup(payloads: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const size = payloads.reduce((sum, payload) => sum + 4 + payload.length, 0);
  const group = new Uint8Array(size);
  const view = viewOf(group);
  let at = 0;
  for (const payload of payloads) {
    view.setUint32(at, payload.length, true);
    group.set(payload, at + 4);
    at += 4 + payload.length;
  }
  return group;
}

/** The length that marks a missing value. */
const ABSENT = 2 ** 32 - 1;

/** Like `joinGroup`, but for values, some of which may be missing. */
export function joinValues(values: readonly (Uint8Array | undefined)[]): Uint8Array<ArrayBuffer> {
  const joined = joinGroup(values.map((value) => value ?? EMPTY_BYTES));
  const view = viewOf(joined);
  let at = 0;
  for (const value of values) {
    if (value === undefined) view.setUint32(at, ABSENT, true);
    at += 4 + (value?.length ?? 0);
  }
  return joined;
}

/** Splits joined values, copying each into its own buffer. */
export function splitValues(joined: Uint8Array): (Uint8Array | undefined)[] {
  const view = viewOf(joined);
  const values: (Uint8Array | undefined)[] = [];
  for (let at = 0; at < joined.length;) {
    const length = view.getUint32(at, true);
    const end = at + 4 + (length === ABSENT ? 0 : length);
    values.push(length === ABSENT ? undefined : copyOf(joined.subarray(at + 4, end)));
    at = end;
  }
  return values;
}

/** Splits a joined group into views of its parts. */
export function splitGroup(group: Uint8Array): Uint8Array[] {
  const view = viewOf(group);
  const payloads: Uint8Array[] = [];
  for (let at = 0; at < group.length;) {
    const end = at + 4 + view.getUint32(at, true);
    payloads.push(group.subarray(at + 4, end));
    at = end;
  }
  return payloads;
}

export function toWire(error: unknown): WireError {
  if (error instanceof FerrisError) {
    const { code, place } = error;
    return { code, place, message: error.message.slice(code.length + 2) };
  }
  return {
    code: undefined,
    place: {},
    message: error instanceof Error ? error.message : String(error),
  };
}

export function fromWire({ code, message, place }: WireError): Error {
  if (code !== undefined) return new FerrisError(code, message, place);
  return new Error(message);
}

/** A smaller buffer is copied, which is cheaper than transferring it. */
const TRANSFER_BYTES_MIN = 1024;

type Post<M> = (messages: readonly M[], transfer: ArrayBufferLike[]) => void;

/** Posts the messages of one tick together, because most of the cost of `postMessage` is fixed. */
export class MessageBatcher<M> {
  readonly #post: Post<M>;
  readonly #onError: (message: M, error: unknown) => void;
  #messages: M[] = [];
  #transfer: ArrayBufferLike[] = [];

  /** @param onError called for a message that cannot be cloned; the others are still sent */
  constructor(post: Post<M>, onError: (message: M, error: unknown) => void) {
    this.#post = post;
    this.#onError = onError;
  }

  /** Queues a message. The caller must not modify its contents afterward. */
  add(message: M, transfer: readonly ArrayBufferLike[]): void {
    if (this.#messages.length === 0) soon(() => this.#send());
    this.#messages.push(message);
    for (const item of transfer) {
      const isSmall = item instanceof ArrayBuffer && item.byteLength < TRANSFER_BYTES_MIN;
      if (!isSmall) this.#transfer.push(item);
    }
  }

  #send(): void {
    const messages = this.#messages;
    const transfer = this.#transfer;
    this.#messages = [];
    this.#transfer = [];
    try {
      this.#post(messages, transfer);
    } catch {
      for (const message of messages) this.#sendAlone(message);
    }
  }

  /** Copies instead of transferring, because this rare path cannot tell which buffers to move. */
  #sendAlone(message: M): void {
    try {
      this.#post([message], []);
    } catch (error) {
      this.#onError(message, error);
    }
  }
}
