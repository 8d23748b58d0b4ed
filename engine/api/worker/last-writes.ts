// Protects the writes that are pending when a page leaves.
//
// The browser ends a worker together with its page, and discards the messages that it has not read.
// A page that is leaving runs no further tasks, so it cannot await a response. It does two things:
//
// 1. It saves its pending writes in a note (env/opfs/page-notes.ts). The next page that opens the
//    store applies those that are not in the log (replay.ts), however slow the worker was.
// 2. It blocks briefly, which is normally enough for the worker. This covers the cases in which the
//    note cannot be written or read.
//
// docs/decisions/0014-opfs-write-buffering.md gives the reasons.

import { isFerrisError } from '../../base/errors.ts';
import { holdPage } from '../../env/leaving-page.ts';
import { isAbsentFromOpfs } from '../../env/opfs/files-opfs.ts';
import { newNoteKey, readNotes, removeNotes, setNote } from '../../env/opfs/page-notes.ts';
import type { CommitRequest } from '../backend.ts';
import { soon } from '../scheduling.ts';
import type { Calls } from './protocol.ts';
import type { WorkerClient } from './worker-client.ts';

/** A batch or a transaction's commit. */
export type PendingWrite = Pick<CommitRequest, 'writes'> & Partial<CommitRequest>;

/**
 * The state that saved writes follow: a sequence number or, if the page was still opening the
 * store, the time at which the previous owner was gone.
 */
type Position = { readonly sequence: number } | { readonly ownerGoneMs: number };

/** The contents of a note, as JSON. The next opener can be a later release. */
export interface SavedWrites {
  readonly savedMs: number;
  readonly after: Position;
  readonly writes: readonly SavedWrite[];
}

export interface SavedWrite extends Pick<CommitRequest, 'openEnded' | 'stamps' | 'ticket'> {
  /** The batch in hexadecimal. */
  readonly batch: string;
  readonly hasReads: boolean;
}

/** The application shares the quota of `localStorage`, which is about 5 MB. */
const SAVED_BYTES_MAX = 1 << 20;
/** Chromium lets a busy worker outlive its page by two seconds, and each try waits for one. */
const OPEN_TRIES = 5;

/** The keys of the notes whose writes this page may still send by itself. */
const ownKeys = new Set<string>();

/** Opens the store in a worker, which applies the writes that earlier pages have saved. */
export async function openWithNotes(
  client: WorkerClient,
  request: Calls['open']['request'],
  triesLeft = OPEN_TRIES,
): Promise<Calls['open']['response']> {
  const { name } = request;
  // A worker that destroys a database cannot remove its notes.
  if (notesToReplay(name).size > 0 && (await isAbsentFromOpfs(name))) removeNotes(name);
  const early = notesToReplay(name);
  let opened: Calls['open']['response'];
  try {
    opened = await client.call('open', { ...request, notes: [...early.values()] });
  } catch (error) {
    if (early.size === 0 || triesLeft === 1 || !isFerrisError(error, 'FERRIS_LOCKED')) throw error;
    return openWithNotes(client, request, triesLeft - 1);
  }
  // A note from another process can arrive while the store is being opened.
  const notes = notesToReplay(name);
  const late = [...notes].filter(([key]) => !early.has(key)).map(([, note]) => note);
  if (late.length > 0) opened.sequence = await client.call('replay', late);
  for (const key of notes.keys()) setNote(key, undefined);
  return opened;
}

/** Returns the notes that earlier pages have left, by key. */
function notesToReplay(name: string): Map<string, string> {
  return new Map([...readNotes(name)].filter(([key]) => !ownKeys.has(key)));
}

/** One page's note, which exists from `pagehide` until `pageshow`. */
export class LeavingNote {
  /** The `pagehide` event, while the page is leaving. */
  leaving: PageTransitionEvent | undefined;
  readonly #key: string;

  /** @param signal stops the updates and leaves the note as it is */
  constructor(name: string, onLeave: () => void, signal: AbortSignal) {
    this.#key = newNoteKey(name);
    ownKeys.add(this.#key);
    const hide = (event: PageTransitionEvent): void => {
      this.leaving = event;
      onLeave();
    };
    const show = (): void => {
      this.leaving = undefined;
      setNote(this.#key, undefined);
    };
    globalThis.addEventListener?.('pagehide', hide, { signal, capture: true });
    globalThis.addEventListener?.('pageshow', show, { signal, capture: true });
    signal.addEventListener('abort', () => {
      this.leaving = undefined;
      ownKeys.delete(this.#key);
    });
  }

  /** Replaces the note with the longest prefix of `pending` that fits. */
  save(after: Position, pending: readonly PendingWrite[]): void {
    const writes: SavedWrite[] = [];
    let bytes = 0;
    for (const { writes: batch, snapshot, openEnded, stamps, ticket } of pending) {
      bytes += batch.length;
      if (bytes > SAVED_BYTES_MAX) break;
      writes.push({
        batch: batch.toHex(),
        hasReads: snapshot !== undefined,
        openEnded,
        stamps,
        ticket,
      });
    }
    const saved: SavedWrites = { savedMs: Date.now(), after, writes };
    setNote(this.#key, writes.length > 0 ? JSON.stringify(saved) : undefined);
  }
}

/** The writes that a page has sent to its worker, and that are not known to have been applied. */
export class LastWrites {
  /** The writes of each request, in the order in which the store applies them. */
  readonly #requests = new Set<readonly PendingWrite[]>();
  readonly #note: LeavingNote;
  /** The store's sequence number before the first of these requests. */
  #sequence: number;
  #isProtectionQueued = false;

  /** @param signal aborted when the worker has ended */
  constructor(name: string, sequence: number, signal: AbortSignal) {
    this.#sequence = sequence;
    this.#note = new LeavingNote(name, () => this.#protect(), signal);
  }

  get isEmpty(): boolean {
    return this.#requests.size === 0;
  }

  /** Call it after queuing the request, so that the message is posted before the page blocks. */
  sent(request: readonly PendingWrite[]): void {
    this.#requests.add(request);
    if (this.#note.leaving === undefined || this.#isProtectionQueued) return;
    this.#isProtectionQueued = true;
    soon(() => this.#protect());
  }

  /** @param sequence the store's sequence number just after the request, if it is known */
  answered(request: readonly PendingWrite[], sequence: number | undefined): void {
    if (sequence !== undefined && this.#requests.has(request)) {
      this.#sequence = sequence;
      // Earlier requests have been applied too, even if their responses are waiting for a sync.
      for (const earlier of this.#requests) {
        if (earlier === request) break;
        this.#requests.delete(earlier);
      }
    }
    this.#requests.delete(request);
    this.#save();
  }

  #save(): void {
    if (this.#note.leaving !== undefined)
      this.#note.save({ sequence: this.#sequence }, [...this.#requests].flat());
  }

  #protect(): void {
    this.#isProtectionQueued = false;
    if (this.isEmpty) return;
    this.#save();
    holdPage(document.visibilityState);
  }
}
