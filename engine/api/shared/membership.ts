// A tab's membership in the group that shares a database. Here, "tab" includes workers.
//
// Every member queues for one Web Lock. The holder opens the store and becomes the owner, and the
// others connect to it as clients. They find each other on a channel, the lobby:
//
//     client                        owner
//        |  <------- ready --------   |      in the lobby, once the store is open
//        |  -------- hello ------->   |      in the lobby, with the ID of a new link
//        |  <------ welcome -------   |      on the link
//        |  <== worker protocol ==>   |
//        |  <------ goodbye -------   |      only if the owner closes the database
//
// 1. This lock only elects the owner. The storage backend's own lock excludes a second writer.
// 2. A link ID is used for one hello, so a link never has two owners.
// 3. Every release must keep the names of the lock and the channels, and the lobby's messages.

import { isFerrisError } from '../../base/errors.ts';
import { groupName } from '../../env/sharing-group.ts';
import { BrowserTimeout, Watchdog } from '../../env/watchdog.ts';
import { surrenderWebLock } from '../../env/web-lock.ts';
import type { Backend, BackendFacts } from '../backend.ts';
import type { BackendOptions, OpenedBackend } from '../open-options.ts';
import { later, sleep } from '../scheduling.ts';
import { BackendServer } from '../worker/backend-server.ts';
import type { Request } from '../worker/protocol.ts';
import { RemoteBackend } from '../worker/remote-backend.ts';
import { WorkerClient } from '../worker/worker-client.ts';
import {
  acceptTerms,
  hasClient,
  type Incoming,
  Link,
  noticeOf,
  type Terms,
  termsOf,
  type Welcome,
} from './link.ts';
import { Session, type SharedStore } from './session.ts';

type LobbyMessage =
  | { readonly type: 'hello'; readonly link: string; readonly writer?: string }
  | { readonly type: 'ready' | 'ping' | 'alive'; readonly isOpen?: boolean };

/** The tab that a membership belongs to. */
export interface Member {
  readonly options: BackendOptions;
  /** The name on this tab's tickets. */
  readonly writer: string;
  /** @param leaving aborted if the store is no longer wanted */
  openStore(leaving: AbortSignal): Promise<OpenedBackend>;
  /** Calls can now be sent to `backend`. */
  connected(backend: Backend, facts: BackendFacts, notice: string | undefined): void;
  /** New calls must wait for the next owner. `disconnected` follows. */
  paused(): void;
  /** @param isOrderly true if it is certain that no unanswered write was applied */
  disconnected(isOrderly: boolean): void;
  /** This tab cannot use the current owner. `disconnected` follows when that owner is gone. */
  refused(error: unknown): void;
  /** This tab could not open the store or connect to its owner. It will try again. */
  failed(error: unknown): void;
  /** The elected tab has shown that it is running. */
  heard(): void;
}

/** The pause after failing to open the store, during which other members can try. */
const RETRY_MS = 1000;
/** A dead owner's worker can take longer to release the storage than one open waits. */
const TAKEOVER_TRIES = 3;
/** The time after which a running owner is assumed to have missed a hello. It doubles each time. */
const WELCOME_WAIT_MS = 2000;

export class Membership {
  readonly #name: string;
  readonly #member: Member;
  readonly #lobby: BroadcastChannel;
  readonly #leaving = new AbortController();
  /** Runs while an owner has the store open but has not welcomed this member. */
  readonly #unwelcomed = new Watchdog(() =>
    this.#member.failed(new BrowserTimeout('the tab that runs the database')),
  );
  #link: Link<'client'> | undefined;
  /** Set while the link has an owner. Resolves when that owner is gone. */
  #ownerGone: PromiseWithResolvers<void> | undefined;
  #hasMetOwner = false;
  #dialedMs = 0;
  #welcomeWaitMs = WELCOME_WAIT_MS;
  #owner: Owner | undefined;
  /** Set while this member holds the lock. Resolving it releases the lock. */
  #tenure: PromiseWithResolvers<void> | undefined;
  /** Resolves when the current attempt to open the store has ended. Never rejects. */
  #opening: Promise<void> | undefined;

  constructor(member: Member) {
    const { kind, name } = member.options.files;
    this.#name = groupName(kind, name);
    this.#member = member;
    this.#lobby = new BroadcastChannel(this.#name);
    this.#lobby.onmessage = ({ data }) => this.#receive(data);
    void this.#campaign();
    this.redial();
  }

  /** True if this member runs the store or is opening it. */
  get isElected(): boolean {
    return this.#opening !== undefined;
  }

  /** Asks the elected member for a sign of life, and checks the link for lost messages. */
  ping(): void {
    if (this.#ownerGone !== undefined) this.#link?.post(undefined);
    this.#post({ type: 'ping' });
  }

  /** Drops the current link, and offers a new one to the owner. */
  redial(): void {
    this.#hangUp(false);
    if (this.#leaving.signal.aborted || this.#tenure !== undefined) return;
    let client: WorkerClient | undefined;
    const id = `${this.#name}:${crypto.randomUUID()}`;
    const receive = (message: Incoming['client']): void => {
      this.#member.heard();
      if (!('type' in message)) client?.receive(message);
      else if (message.type === 'welcome') client = this.#connect(link, message);
      else {
        this.#hangUp(true);
        this.redial();
      }
    };
    const link: Link<'client'> = new Link(id, 'client', receive, () => this.redial());
    this.#link = link;
    this.#dialedMs = performance.now();
    void link.ready.then(() =>
      this.#post({ type: 'hello', link: id, writer: this.#member.writer }),
    );
  }

  /** Leaves the group. An owner first answers the writes in flight and closes the store. */
  async close(): Promise<void> {
    this.#withdraw();
    await this.#opening;
    try {
      await this.#owner?.close();
    } finally {
      this.#release();
    }
  }

  /** Leaves the group as if the tab had crashed. */
  async crash(): Promise<void> {
    this.#withdraw();
    if (this.#owner === undefined) await this.#opening;
    try {
      await this.#owner?.crash();
    } finally {
      this.#release();
    }
  }

  /** Leaves the group before returning. A store that is being opened is crashed once it is open. */
  abandon(): void {
    this.#withdraw();
    if (this.#owner === undefined) void this.#opening?.then(() => this.#owner?.abandon());
    else this.#owner.abandon();
    this.#release();
  }

  #withdraw(): void {
    this.#leaving.abort();
    this.#unwelcomed.stop();
    this.#hangUp(false);
    if (this.#owner !== undefined) this.#member.disconnected(false);
  }

  #release(): void {
    this.#lobby.close();
    this.#tenure?.resolve();
  }

  #receive(message: LobbyMessage): void {
    if (message.type === 'hello') void this.#owner?.serve(message.link, message.writer);
    else if (message.type === 'ping') {
      if (this.isElected) this.#post({ type: 'alive', isOpen: this.#owner !== undefined });
    } else {
      this.#member.heard();
      // An existing link is left to end by itself, because a goodbye may still arrive on it.
      if (this.#ownerGone !== undefined) return;
      if (message.isOpen) this.#unwelcomed.start();
      else this.#unwelcomed.stop();
      if (message.type === 'ready') this.redial();
      else this.#redialIfOverdue();
    }
  }

  /** A busy owner is slow to send its welcome, and a new hello would make it start over. */
  #redialIfOverdue(): void {
    if (performance.now() - this.#dialedMs < this.#welcomeWaitMs) return;
    this.#welcomeWaitMs *= 2;
    this.redial();
  }

  #post(message: LobbyMessage): void {
    if (!this.#leaving.signal.aborted) this.#lobby.postMessage(message);
  }

  #connect(link: Link<'client'>, { terms, facts }: Welcome): WorkerClient | undefined {
    this.#hasMetOwner = true;
    this.#unwelcomed.stop();
    this.#welcomeWaitMs = WELCOME_WAIT_MS;
    this.#ownerGone = Promise.withResolvers<void>();
    link.watchPeer();
    try {
      acceptTerms(terms, this.#member.options);
    } catch (error) {
      this.#member.refused(error);
      return undefined;
    }
    const client = new WorkerClient(undefined, {
      postMessage: (requests) => link.post(requests),
      terminate: () => link.close(),
    });
    const backend = new RemoteBackend(client, { ...facts, runsIn: 'another tab' });
    this.#member.connected(backend, backend.facts, noticeOf(terms));
    return client;
  }

  #hangUp(isOrderly: boolean): void {
    this.#link?.close();
    this.#link = undefined;
    if (this.#ownerGone === undefined) return;
    this.#ownerGone.resolve();
    this.#ownerGone = undefined;
    this.#member.disconnected(isOrderly);
  }

  async #campaign(): Promise<void> {
    const { signal } = this.#leaving;
    while (!signal.aborted) {
      try {
        await navigator.locks.request(this.#name, { signal }, () => this.#lead());
        this.redial();
      } catch (error) {
        if (signal.aborted) return;
        this.#member.failed(error);
        this.redial();
        await sleep(RETRY_MS);
      }
    }
  }

  /** Runs while this member holds the lock. @throws if the store cannot be opened */
  async #lead(): Promise<void> {
    await this.#ownerGone?.promise;
    if (this.#leaving.signal.aborted) return;
    this.#hangUp(false);
    const tenure = Promise.withResolvers<void>();
    this.#tenure = tenure;
    this.#unwelcomed.stop();
    const opening = this.#takeOver();
    this.#opening = opening.catch(() => {});
    try {
      await Promise.race([tenure.promise, opening.then(() => tenure.promise)]);
    } finally {
      this.#tenure = undefined;
      this.#opening = undefined;
      this.#owner = undefined;
    }
  }

  async #takeOver(): Promise<void> {
    const opened = await this.#openStore();
    const { backend, notice } = opened;
    const terms = termsOf(this.#member.options, opened);
    const owner: Owner = new Owner(backend, terms, () => void this.#handOver(owner));
    this.#owner = owner;
    if (this.#leaving.signal.aborted) return;
    if (backend instanceof RemoteBackend) backend.onWorkerFailure(() => this.#stepDown(owner));
    this.#member.connected(owner.session, backend.facts, notice);
    this.#post({ type: 'ready' });
  }

  async #openStore(): Promise<OpenedBackend> {
    for (let tries = 1; ; tries++) {
      try {
        return await this.#member.openStore(this.#leaving.signal);
      } catch (error) {
        const mayRetry = this.#hasMetOwner && !this.#leaving.signal.aborted;
        if (!mayRetry || !isFerrisError(error, 'FERRIS_LOCKED') || tries === TAKEOVER_TRIES)
          throw error;
      }
    }
  }

  /** Closes a store whose storage has failed, so that a member opens it again. */
  async #handOver(owner: Owner): Promise<void> {
    this.#member.paused();
    const onGoodbye = (): void => {
      if (!this.#leaving.signal.aborted) this.#member.disconnected(true);
    };
    await owner.close(onGoodbye).catch(() => {}); // the failure has been reported to its caller
    this.#tenure?.resolve();
  }

  /** Gives up a store whose worker has died, so that a member opens it again. */
  #stepDown(owner: Owner): void {
    this.#member.disconnected(false);
    owner.abandon();
    this.#tenure?.resolve();
  }
}

/** The role of the elected member, which serves each client's link from a session on the store. */
class Owner {
  /** The session for the owner's own calls. */
  readonly session: Session;
  readonly #store: SharedStore;
  readonly #terms: Terms;
  readonly #clients = new Map<Link<'owner'>, Session>();
  /** The function that ends each client's current link. */
  readonly #hangUps = new Map<string, () => void>();
  #accepts = true;
  #responds = true;

  /** @param reopen called if an opener arrives after the storage has failed; must `close` this */
  constructor(backend: Backend, terms: Terms, reopen: () => void) {
    this.#store = { backend, lastWatchId: 0, reopen };
    this.#terms = terms;
    this.session = new Session(this.#store);
  }

  /** Serves the client that is waiting on the link with this ID, until that client is gone. */
  async serve(id: string, writer: string = id): Promise<void> {
    if (!(await hasClient(id)) || !this.#accepts) return;
    // The client will ask which of its writes were applied, so no more may arrive on its old link.
    this.#hangUps.get(writer)?.();
    const session = new Session(this.#store);
    const server = new BackendServer(
      { postMessage: (responses) => this.#responds && link.post(responses) },
      () => session,
    );
    const receive = (requests: readonly Request[]): void => {
      for (const request of requests) if (this.#accepts) void server.handle(request);
    };
    const hangUp = (): void => {
      link.close();
      this.#hangUps.delete(writer);
      void session.end().then(() => this.#clients.delete(link));
    };
    const link: Link<'owner'> = new Link(id, 'owner', receive, hangUp);
    this.#hangUps.set(writer, hangUp);
    this.#clients.set(link, session);
    link.watchPeer();
    await link.ready;
    link.post({ type: 'welcome', terms: this.#terms, facts: this.#store.backend.facts });
  }

  /**
   * Answers the writes that it has received, says goodbye and closes the store. The clients close
   * the links, because a released lock could overtake the goodbye and look like a crash.
   * @param onGoodbye called when no write is in flight, before the store closes
   */
  async close(onGoodbye?: () => void): Promise<void> {
    this.#accepts = false;
    const sessions = [this.session, ...this.#clients.values()];
    await Promise.all(sessions.map((session) => session.writesSettled()));
    await new Promise<void>(later); // responses are posted in microtasks
    this.#responds = false;
    onGoodbye?.();
    for (const link of this.#clients.keys()) link.post({ type: 'goodbye' });
    await this.#store.backend.close();
  }

  /** Stops the store and drops the links before it returns, as the end of the tab would. */
  crash(): Promise<void> {
    this.#accepts = false;
    for (const link of this.#clients.keys()) link.close();
    return this.#store.backend.crash();
  }

  /**
   * Crashes in a page that is about to be frozen. IndexedDB normally keeps its lock until the last
   * transaction reports completion, which a frozen page never hears. Its own listener for the same
   * event has already submitted every pending change, so the lock can be released now.
   */
  abandon(): void {
    const { kind, name } = this.#store.backend.facts;
    this.crash().catch(() => {});
    if (kind === 'idb') surrenderWebLock(kind, name);
  }
}
