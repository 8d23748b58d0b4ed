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
import type { Backend, BackendFacts } from '../backend.ts';
import type { BackendOptions, OpenedBackend } from '../open-options.ts';
import { sleep } from '../scheduling.ts';
import { RemoteBackend } from '../worker/remote-backend.ts';
import { WorkerClient } from '../worker/worker-client.ts';
import { type Incoming, Link, type Welcome } from './link.ts';
import { Owner } from './owner.ts';
import { acceptTerms, termsOf } from './terms.ts';

type LobbyMessage =
  | { readonly type: 'hello'; readonly link: string }
  | { readonly type: 'ready' | 'ping' | 'alive' };

/** The tab that a membership belongs to. */
export interface Member {
  readonly options: BackendOptions;
  openStore(): Promise<OpenedBackend>;
  /** Calls can now be sent to `backend`. */
  connected(backend: Backend, facts: BackendFacts, notice: string | undefined): void;
  /** @param isOrderly true if it is certain that no unanswered write was applied */
  disconnected(isOrderly: boolean): void;
  /** This tab cannot use the current owner. `disconnected` follows when that owner is gone. */
  refused(error: unknown): void;
  /** This tab was elected but could not open the store. It will try again. */
  failed(error: unknown): void;
  /** The elected tab has shown that it is running. */
  heard(): void;
}

/** The pause after failing to open the store, during which other members can try. */
const RETRY_MS = 1000;
/** A dead owner's worker can take longer to release the storage than one open waits. */
const TAKEOVER_TRIES = 3;

export class Membership {
  readonly #name: string;
  readonly #member: Member;
  readonly #lobby: BroadcastChannel;
  readonly #leaving = new AbortController();
  #link: Link<'client'> | undefined;
  /** Set while the link has an owner. Resolves when that owner is gone. */
  #ownerGone: Deferred | undefined;
  #hasMetOwner = false;
  #owner: Owner | undefined;
  /** Set while this member holds the lock. Resolving it releases the lock. */
  #tenure: Deferred | undefined;
  /** Resolves when the current attempt to open the store has ended. Never rejects. */
  #opening: Promise<void> | undefined;

  constructor(member: Member) {
    const { kind, name } = member.options.files;
    this.#name = `ferrisdb-shared:${kind}:${name}`;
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
    void link.ready.then(() => this.#post({ type: 'hello', link: id }));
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

  /** Leaves the group before returning, unless the store is still being opened. */
  abandon(): void {
    if (this.#owner === undefined) {
      this.crash().catch(() => {});
      return;
    }
    this.#withdraw();
    this.#owner.abandon();
    this.#release();
  }

  #withdraw(): void {
    this.#leaving.abort();
    this.#hangUp(false);
    if (this.#owner !== undefined) this.#member.disconnected(false);
  }

  #release(): void {
    this.#lobby.close();
    this.#tenure?.resolve();
  }

  #receive(message: LobbyMessage): void {
    if (message.type === 'hello') void this.#owner?.serve(message.link);
    else if (message.type === 'ping') {
      if (this.isElected) this.#post({ type: 'alive' });
    } else {
      this.#member.heard();
      // Without a link, a hello was lost or came too early. An existing link is left to end by
      // itself, because a goodbye may still arrive on it.
      if (this.#ownerGone === undefined) this.redial();
    }
  }

  #post(message: LobbyMessage): void {
    if (!this.#leaving.signal.aborted) this.#lobby.postMessage(message);
  }

  #connect(link: Link<'client'>, { terms, facts }: Welcome): WorkerClient | undefined {
    this.#hasMetOwner = true;
    this.#ownerGone = deferred();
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
    this.#member.connected(backend, backend.facts, terms.notice);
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
      } catch (error) {
        if (!signal.aborted) this.#member.failed(error);
      }
      if (signal.aborted) return;
      this.redial();
      await sleep(RETRY_MS);
    }
  }

  /** Runs while this member holds the lock. */
  async #lead(): Promise<void> {
    await this.#ownerGone?.promise;
    if (this.#leaving.signal.aborted) return;
    this.#hangUp(false);
    const tenure = deferred();
    this.#tenure = tenure;
    this.#opening = this.#takeOver().catch((error: unknown) => {
      this.#member.failed(error);
      tenure.resolve();
    });
    await tenure.promise;
    this.#tenure = undefined;
    this.#opening = undefined;
    this.#owner = undefined;
  }

  async #takeOver(): Promise<void> {
    const { backend, notice } = await this.#openStore();
    const owner = new Owner(backend, termsOf(this.#member.options, notice));
    this.#owner = owner;
    if (this.#leaving.signal.aborted) return;
    if (backend instanceof RemoteBackend) backend.onWorkerFailure(() => this.#stepDown(owner));
    this.#member.connected(owner.session, backend.facts, notice);
    this.#post({ type: 'ready' });
  }

  async #openStore(): Promise<OpenedBackend> {
    for (let tries = 1; ; tries++) {
      try {
        return await this.#member.openStore();
      } catch (error) {
        const mayRetry = this.#hasMetOwner && !this.#leaving.signal.aborted;
        if (!mayRetry || !isFerrisError(error, 'FERRIS_LOCKED') || tries === TAKEOVER_TRIES)
          throw error;
      }
    }
  }

  /** Gives up a store whose worker has died, so that a member opens it again. */
  #stepDown(owner: Owner): void {
    this.#member.disconnected(false);
    owner.abandon();
    this.#tenure?.resolve();
  }
}

interface Deferred {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
}

function deferred(): Deferred {
  let resolve = (): void => {};
  const promise = new Promise<void>((settle) => {
    resolve = settle;
  });
  return { promise, resolve };
}
