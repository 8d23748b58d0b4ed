// A tab's connection to whichever tab owns the store, through changes of owner and frozen pages.
//
// 1. A page leaves the group when it is frozen or enters the back/forward cache, because it could
//    neither serve others nor take over. It joins again when it resumes. An owner that is unloading
//    leaves too, because the browser can be slow to stop its worker.
// 2. An owner can also stop without notice, at a breakpoint for example. A client with pending
//    calls pings it, and fails its reads and writes if the owner stays silent.
// 3. A new owner uses the previous owner's storage backend, because a different fallback would
//    make the data appear lost.

import type { Backend, BackendFacts } from '../backend.ts';
import type { BackendOptions, OpenBackend, OpenedBackend } from '../open-options.ts';
import { warnOnce } from '../warnings.ts';
import { unresponsive } from './errors.ts';
import { type Member, Membership } from './membership.ts';
import { PendingCalls } from './pending-calls.ts';

const PING_MS = 1000;
/** Pings are counted instead of time, so that a pause of this tab is not blamed on the owner. */
const UNANSWERED_PINGS_MAX = 4;

export class TabConnection implements Member {
  readonly options: BackendOptions;
  readonly calls = new PendingCalls(() => this.#startPinging());
  /** Describes the latest owner. Undefined until there has been one. */
  facts: BackendFacts | undefined;
  notice: string | undefined;
  readonly #openBackend: OpenBackend;
  readonly #listeners = new AbortController();
  /** Undefined while the page is frozen, and after closing. */
  #membership: Membership | undefined;
  #pingTimer: ReturnType<typeof setInterval> | undefined;
  #unansweredPings = 0;

  constructor(options: BackendOptions, openBackend: OpenBackend) {
    this.options = options;
    this.#openBackend = openBackend;
    this.#membership = new Membership(this);
    if (typeof document !== 'undefined') this.#followPageLifecycle();
  }

  async openStore(): Promise<OpenedBackend> {
    const { options, facts } = this;
    if (facts === undefined || facts.kind === 'memory') return this.#openBackend(options);
    const { backend } = await this.#openBackend({ ...options, fallback: false }, facts.kind);
    return { backend, notice: this.notice };
  }

  connected(backend: Backend, facts: BackendFacts, notice: string | undefined): void {
    if (facts.kind === 'memory')
      warnOnce(
        `the shared database "${facts.name}" is stored in the memory of one tab, and is emptied when that tab closes; pass { fallback: false } to fail instead`,
      );
    this.facts = facts;
    this.notice = notice;
    this.calls.connect(backend);
  }

  disconnected(isOrderly: boolean): void {
    this.calls.disconnect(isOrderly);
  }

  refused(error: unknown): void {
    this.calls.refuse(error);
  }

  failed(error: unknown): void {
    this.calls.fail(error);
  }

  heard(): void {
    this.#unansweredPings = 0;
  }

  /** Leaves the group for good, and rejects the pending calls. */
  async end(how: 'close' | 'crash'): Promise<void> {
    const membership = this.#membership;
    this.#membership = undefined;
    this.#listeners.abort();
    this.#stopPinging();
    this.calls.close();
    await membership?.[how]();
  }

  /** These listeners do not capture, so they run after those of IndexedDB; see `Owner.abandon`. */
  #followPageLifecycle(): void {
    const { signal } = this.#listeners;
    const resume = (): void => {
      this.#membership ??= new Membership(this);
    };
    const hide = ({ persisted }: PageTransitionEvent): void => {
      if (persisted || this.#membership?.isElected) this.#suspend();
    };
    document.addEventListener('freeze', () => this.#suspend(), { signal });
    document.addEventListener('resume', resume, { signal });
    addEventListener('pagehide', hide, { signal });
    addEventListener('pageshow', resume, { signal });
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
