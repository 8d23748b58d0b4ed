// The owner of a shared database, which serves each client's link from a session on the store.

import { surrenderWebLock } from '../../env/web-lock.ts';
import type { Backend } from '../backend.ts';
import { later } from '../scheduling.ts';
import { BackendServer } from '../worker/backend-server.ts';
import type { Request } from '../worker/protocol.ts';
import { hasClient, Link } from './link.ts';
import { Session, type SharedStore } from './session.ts';
import type { Terms } from './terms.ts';

export class Owner {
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
