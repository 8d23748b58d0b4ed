// A tab's connection to whichever tab owns the store, through changes of owner and frozen pages.
//
// 1. A page leaves the group when it is frozen or enters the back/forward cache, because it could
//    neither serve others nor take over. It joins again when it resumes. A page that is unloading
//    stays, so that the writes of its last listeners are stored.
// 2. An owner can also stop without notice, at a breakpoint for example. A client with pending
//    calls pings it, and fails its reads and writes if the owner stays silent.
// 3. A new owner uses the previous owner's storage backend, because a different fallback would
//    make the data appear lost.
// 4. A takeover does not need the network, because each page keeps a spare worker.
// 5. A tab that finds the database deleted does not take over, unless the owner said goodbye, as
//    it does when an application opens the database again.
// 6. A page that unloads while it takes over saves its unsent writes (worker/last-writes.ts).

import { FerrisError } from '../../base/errors.ts';
import type { FilesKind } from '../../env/files.ts';
import { storageRemoved } from '../../env/health.ts';
import { isAbsentFromIdb } from '../../env/idb/connection.ts';
import { isAbsentFromOpfs } from '../../env/opfs/files-opfs.ts';
import { groupName, listenForDestroy } from '../../env/sharing-group.ts';
import type { Trace } from '../../trace/events.ts';
import type { Backend, BackendFacts } from '../backend.ts';
import {
  type BackendOptions,
  isUnavailable,
  type OpenBackend,
  type OpenedBackend,
  runsInWorker,
} from '../open-options.ts';
import { soon } from '../scheduling.ts';
import { LeavingNote } from '../worker/last-writes.ts';
import { WorkerClient } from '../worker/worker-client.ts';
import { closed, destroyed, movedToMemory, unresponsive } from './errors.ts';
import { type Member, Membership } from './membership.ts';
import { PendingCalls } from './pending-calls.ts';

const PING_MS = 1000;
/** Pings are counted instead of time, so that a pause of this tab is not blamed on the owner. */
const UNANSWERED_PINGS_MAX = 4;

export class TabConnection implements Member {
  readonly options: BackendOptions;
  readonly writer = crypto.randomUUID();
  readonly calls = new PendingCalls(this.writer, () => {
    this.#startPinging();
    this.#saveUnsentWrites();
  });
  /** Describes the latest owner. Undefined until there has been one. */
  facts: BackendFacts | undefined;
  notice: string | undefined;
  readonly #openBackend: OpenBackend;
  readonly #spare: SpareWorker;
  readonly #listeners = new AbortController();
  /** Undefined while the page is frozen, and after closing. */
  #membership: Membership | undefined;
  #pingTimer: ReturnType<typeof setInterval> | undefined;
  #unansweredPings = 0;
  /** Whether this tab has failed to take over since it was last connected. */
  #hasFailed = false;
  #heardGoodbye = false;
  readonly #note: LeavingNote;
  #isSaveQueued = false;
  #ownerGoneMs = 0;

  constructor(options: BackendOptions, openBackend: OpenBackend) {
    this.options = options;
    this.#openBackend = openBackend;
    this.#note = new LeavingNote(
      options.files.name,
      () => this.#saveUnsentWrites(),
      this.#listeners.signal,
    );
    this.#spare = new SpareWorker(options.trace);
    this.#spare.keep(runsInWorker(options.files.kind));
    this.#membership = new Membership(this);
    const resume = (): void => {
      this.#membership ??= new Membership(this);
    };
    followPageLifecycle(() => this.#suspend(), resume, this.#listeners.signal);
    const { kind, name } = options.files;
    const evict = (isForced: boolean): void => {
      // A first open that has queued behind the deletion gets the new database.
      if (isForced || this.facts !== undefined) this.end('close', destroyed(name)).catch(() => {});
    };
    listenForDestroy(groupName(kind, name), evict, this.#listeners.signal);
  }

  async openStore(leaving: AbortSignal): Promise<OpenedBackend> {
    const kind = this.facts?.kind === 'memory' ? undefined : this.facts?.kind;
    if (kind !== undefined && !this.#heardGoodbye) await this.#assertNotRemoved(kind);
    let worker: WorkerClient | undefined;
    const takeWorker = (): WorkerClient => {
      if (leaving.aborted) throw closed();
      worker = this.#spare.take();
      return worker;
    };
    // A worker that is frozen with its page would keep the storage locked.
    const stop = (): void => worker?.end();
    leaving.addEventListener('abort', stop);
    try {
      const { backend, notice } = await this.#openBackend(this.options, { kind, takeWorker });
      return { backend, notice: kind === undefined ? notice : this.notice };
    } catch (error) {
      if (kind === undefined || !isUnavailable(error)) throw error;
      // Another tab, or a later attempt, may succeed.
      throw new FerrisError('FERRIS_IO', error.message.slice(error.code.length + 2), {}, error);
    } finally {
      leaving.removeEventListener('abort', stop);
    }
  }

  connected(backend: Backend, facts: BackendFacts, notice: string | undefined): void {
    if (facts.kind === 'memory' && this.facts !== undefined && this.facts.kind !== 'memory') {
      this.refused(movedToMemory(facts.name)); // rule 3
      return;
    }
    this.facts = facts;
    this.notice = notice;
    this.#hasFailed = false;
    this.#spare.keep(runsInWorker(facts.kind));
    void this.calls.connect(backend);
    this.#saveUnsentWrites();
  }

  paused(): void {
    this.calls.pause();
  }

  disconnected(isOrderly: boolean): void {
    this.#heardGoodbye = isOrderly;
    this.#ownerGoneMs = Date.now();
    this.calls.disconnect(isOrderly);
  }

  refused(error: unknown): void {
    this.calls.refuse(error);
  }

  /** The lock is granted in order, so a second failure means that every tab has had its turn. */
  failed(error: unknown): void {
    if (this.facts === undefined || this.#hasFailed) this.calls.fail(error);
    this.#hasFailed = true;
  }

  heard(): void {
    this.#unansweredPings = 0;
  }

  /** Leaves the group for good, and rejects the pending calls. */
  async end(how: 'close' | 'crash', reason: FerrisError = closed()): Promise<void> {
    const membership = this.#membership;
    this.#membership = undefined;
    this.#listeners.abort();
    this.#stopPinging();
    this.#spare.keep(false);
    this.calls.close(reason);
    await membership?.[how]();
  }

  /** Ends the connection rather than continue with an empty database (rule 5). */
  async #assertNotRemoved(kind: FilesKind): Promise<void> {
    const isAbsent = kind === 'opfs' ? isAbsentFromOpfs : isAbsentFromIdb;
    if (!(await isAbsent(this.options.files.name))) return;
    const error = storageRemoved();
    this.end('close', error).catch(() => {});
    throw error;
  }

  /** A cached page sends its writes itself if it returns, so it must not save them too. */
  #saveUnsentWrites(): void {
    if (this.#note.leaving?.persisted !== false || this.#isSaveQueued) return;
    this.#isSaveQueued = true;
    soon(() => {
      this.#isSaveQueued = false;
      const isTakingOver = this.facts?.kind === 'opfs' && this.#membership?.isElected;
      this.#note.save(
        { ownerGoneMs: this.#ownerGoneMs },
        isTakingOver ? this.calls.unsentWrites : [],
      );
    });
  }

  #suspend(): void {
    // A store in memory cannot be handed over, so the others have to wait for this page.
    if (this.facts?.kind === 'memory' && this.#membership?.isElected) return;
    this.#membership?.abandon();
    this.#membership = undefined;
  }

  #startPinging(): void {
    this.#pingTimer ??= setInterval(() => this.#ping(), PING_MS);
  }

  #stopPinging(): void {
    clearInterval(this.#pingTimer);
    this.#pingTimer = undefined;
    this.#unansweredPings = 0;
  }

  #ping(): void {
    if (this.calls.isEmpty) this.#stopPinging();
    else if (this.#membership?.isElected) this.heard();
    else if (!this.calls.isWaiting || this.#unansweredPings++ < UNANSWERED_PINGS_MAX)
      this.#membership?.ping();
    else {
      // Later calls wait for a new link, so they are not left with an unknown outcome too.
      this.#membership?.redial();
      this.calls.fail(unresponsive(this.options.files.name));
      this.#unansweredPings = 0;
    }
  }
}

/** The interval at which a spare whose script could not be loaded is replaced. */
const CHECK_MS = 5000;

/**
 * An idle worker that a page keeps so that it can take over a database on OPFS. By the time of the
 * takeover, the page may be offline, or a new deployment may have removed the worker's script.
 *
 * The owner keeps one too, because it must end its worker when it is frozen.
 */
class SpareWorker {
  readonly #trace: Trace | undefined;
  #worker: WorkerClient | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(trace: Trace | undefined) {
    this.#trace = trace;
  }

  /** Starts or stops keeping a spare. */
  keep(isNeeded: boolean): void {
    clearInterval(this.#timer);
    if (isNeeded) {
      this.#timer = setInterval(() => this.#replace(), CHECK_MS);
      this.#replace();
    } else this.#worker?.end();
  }

  /** Returns the spare, or else a new worker. @throws FERRIS_UNSUPPORTED if none can be started */
  take(): WorkerClient {
    const worker = this.#usable();
    this.#worker = undefined;
    return worker;
  }

  #replace(): void {
    try {
      this.#worker = this.#usable();
    } catch {
      // `take` reports the error.
    }
  }

  #usable(): WorkerClient {
    return this.#worker?.ended === false ? this.#worker : new WorkerClient(this.#trace);
  }
}

/**
 * Reports when the page is frozen or enters the back/forward cache, and when it continues, until
 * `signal` is aborted. It does nothing in a worker, which gets no such events.
 */
function followPageLifecycle(suspend: () => void, resume: () => void, signal: AbortSignal): void {
  if (typeof document === 'undefined') return;
  let isCached = false;
  const suspendIfCached = (): void => {
    if (isCached) suspend();
  };
  const hide = ({ persisted }: PageTransitionEvent): void => {
    isCached = persisted;
    if (document.visibilityState === 'hidden') suspendIfCached();
    // Applications save their state in `pagehide` or in the `visibilitychange` that follows it. A
    // listener that is added now runs after theirs.
    addEventListener('visibilitychange', suspendIfCached, { signal, once: true });
    setTimeout(suspendIfCached); // in case that event does not follow
  };
  const show = (): void => {
    isCached = false;
    resume();
  };
  addEventListener('pagehide', hide, { signal });
  addEventListener('pageshow', show, { signal });
  document.addEventListener('freeze', suspend, { signal });
  document.addEventListener('resume', show, { signal });
}
