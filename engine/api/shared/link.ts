// A connection between a client and the owner, on a `BroadcastChannel` that only they use.
//
// 1. A channel does not report that its other end is gone. Each end therefore holds a Web Lock,
//    which the browser releases when the tab closes or crashes, and waits for the other end's lock.
// 2. Chromium discards the messages that arrive while a tab is stopped at a breakpoint. Messages
//    are therefore numbered, and a gap breaks the link. A probe, which the owner's end echoes,
//    reveals a gap at the end of the sequence.
// 3. The owner's first message states the terms on which it shares the store, and the client checks
//    that it can accept them. A later opener in the same page or process makes the same check.

import { FerrisError } from '../../base/errors.ts';
import { heldLocks } from '../../env/web-lock.ts';
import { warnOnce } from '../arguments.ts';
import type { BackendFacts } from '../backend.ts';
import type { BackendOptions, OpenedBackend } from '../open-options.ts';
import type { Request, WorkerResponse } from '../worker/protocol.ts';
import { type FilesTerms, storesAlike, withFilesTerms } from './files-terms.ts';

/** The owner's first message. Every release must keep its `type` and `terms`. */
export interface Welcome {
  readonly type: 'welcome';
  readonly terms: Terms;
  readonly facts: BackendFacts;
}

/** The owner's last message, which promises that no unanswered write has been applied. */
interface Goodbye {
  readonly type: 'goodbye';
}

/** The messages that each end receives. */
export interface Incoming {
  readonly client: Welcome | Goodbye | readonly WorkerResponse[];
  readonly owner: readonly Request[];
}

type End = keyof Incoming;

/** A message without a body is a probe. Every release must keep this format. */
interface Envelope<E extends End> {
  readonly sequence: number;
  readonly body: Incoming[E] | undefined;
}

/** The writes that a client makes while it unloads can arrive after its lock was released. */
const LAST_WRITES_MS = 500;

/**
 * Reports whether the client of a link holds its lock. After site data was cleared, Chromium
 * separates the locks of older and newer pages, and each set can have its own owner.
 */
export async function hasClient(id: string): Promise<boolean> {
  const held = await heldLocks().catch(() => undefined);
  return held?.includes(`${id}:client`) ?? false;
}

export class Link<E extends End> {
  /** Resolves when this end holds its lock, after which the other end may be told about it. */
  readonly ready: Promise<void>;
  readonly #id: string;
  readonly #peer: End;
  readonly #channel: BroadcastChannel;
  readonly #closing = new AbortController();
  readonly #onBroken: () => void;
  #sentCount = 0;
  #receivedCount = 0;

  /** @param onBroken called if a message was lost or the other end is gone; must close the link */
  constructor(id: string, end: E, receive: (message: Incoming[E]) => void, onBroken: () => void) {
    this.#id = id;
    this.#onBroken = onBroken;
    this.#peer = end === 'client' ? 'owner' : 'client';
    this.#channel = new BroadcastChannel(id);
    this.#channel.onmessage = ({ data }: MessageEvent<Envelope<E>>) => {
      if (data.sequence !== this.#receivedCount++) onBroken();
      else if (data.body !== undefined) receive(data.body);
      else if (end === 'owner') this.post(undefined);
    };
    const { signal } = this.#closing;
    const closed = new Promise((resolve) => signal.addEventListener('abort', resolve));
    this.ready = new Promise((resolve) => {
      const hold = (): Promise<unknown> => {
        resolve();
        return closed;
      };
      // The request fails if the link is closed first, and then `ready` never resolves.
      navigator.locks.request(`${id}:${end}`, { signal }, hold).catch(() => {});
    });
  }

  /** Sends a message, or a probe if `body` is undefined, unless the link is closed. */
  post(body: Incoming[Exclude<End, E>] | undefined): void {
    if (this.#closing.signal.aborted) return;
    this.#channel.postMessage({ sequence: this.#sentCount, body });
    this.#sentCount++; // not reached if the body cannot be cloned
  }

  /** Starts waiting for the lock of the other end, which must be ready. */
  watchPeer(): void {
    const { signal } = this.#closing;
    const notify = (): void => {
      if (!signal.aborted) this.#onBroken();
    };
    const released = this.#peer === 'client' ? () => setTimeout(notify, LAST_WRITES_MS) : notify;
    navigator.locks.request(`${this.#id}:${this.#peer}`, { signal }, released).catch(() => {});
  }

  close(): void {
    this.#channel.close();
    this.#closing.abort();
  }
}

/**
 * Tabs and module instances from different releases can meet. Increment this after a change to the
 * worker protocol, to the messages in this directory or to `Backend`, unless the change is an
 * addition that the other side can ignore.
 */
const SHARING_VERSION = 2;

/** A description of a store that another opener started. */
export interface Terms extends FilesTerms {
  /** Every release must keep this field. */
  readonly version: number;
  readonly hasMerge: boolean;
  readonly hasFilter: boolean;
  readonly hasClock: boolean;
  /** The store options that are plain values, in a form that can be compared. */
  readonly settings: string;
  /** The reason why the store fell back to another storage backend, if it did. */
  readonly notice: string | undefined;
  /** A notice about something other than a fallback. */
  readonly otherNotice: string | undefined;
}

/** @param opened the store, if this opener has started it */
export function termsOf(options: BackendOptions, opened?: OpenedBackend): Terms {
  const { files: _files, fallback: _fallback, sync: _sync, clock: _clock, ...store } = options;
  // JSON omits functions and undefined values.
  const settings = JSON.stringify(store, Object.keys(store).sort());
  const hasFallenBack = opened?.backend.facts.kind !== options.files.kind;
  const terms = {
    version: SHARING_VERSION,
    hasMerge: options.merge !== undefined,
    hasFilter: options.compactionFilter !== undefined,
    hasClock: options.clock !== undefined,
    settings,
    notice: hasFallenBack ? opened?.notice : undefined,
    otherNotice: hasFallenBack ? undefined : opened?.notice,
  };
  return withFilesTerms(terms, options.files);
}

/** Returns the text for `Database.notice`. */
export function noticeOf(terms: Terms): string | undefined {
  return terms.notice ?? terms.otherNotice;
}

/**
 * Checks that an opener with these options can use the store, and warns if its tuning differs.
 * @throws FERRIS_UNSUPPORTED, FERRIS_INVALID_ARGUMENT
 */
export function acceptTerms(terms: Terms, options: BackendOptions): void {
  const wanted = termsOf(options);
  const subject = `the shared database "${options.files.name}"`;
  if (terms.version !== wanted.version) {
    const message = `${subject} is run by an incompatible version of FerrisDB; reload all tabs of this site, or restart the process`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }
  const conflict = conflictOf(terms, wanted, options);
  if (conflict !== undefined)
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', `${subject} is open ${conflict}`);
  if (terms.notice !== undefined && options.fallback === false) {
    const message = `${subject} has fallen back to another storage backend, which fallback: false forbids. ${terms.notice}`;
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }
  if (terms.filesCode !== wanted.filesCode)
    warnOnce(`${subject} keeps the wrapper of the opener that runs it, whose code differs`);
  if (terms.settings !== wanted.settings)
    warnOnce(
      `${subject} keeps the options ${terms.settings} of the opener that runs it and ignores ${wanted.settings}; pass the same options to every open, or call setOptions`,
    );
}

/** Describes an option that the owner would skip, although the data depends on it. */
function conflictOf(terms: Terms, wanted: Terms, { files }: BackendOptions): string | undefined {
  const functions = {
    merge: 'hasMerge',
    compactionFilter: 'hasFilter',
    clock: 'hasClock',
  } as const;
  for (const [option, has] of Object.entries(functions))
    if (terms[has] !== wanted[has])
      return `${terms[has] ? 'with' : 'without'} a ${option} function; pass the same ${option} option to every open`;
  if (terms.isReadOnly && !wanted.isReadOnly)
    return 'for reading only; close that opener, and open the database for writing first';
  if (storesAlike(terms, files)) return undefined;
  const wrapper =
    terms.filesCode === undefined ? 'without a wrapper' : 'with another wrapper or key';
  return `${wrapper}; pass the same files to every open, or close the other openers first`;
}
