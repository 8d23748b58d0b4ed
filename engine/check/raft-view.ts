// The global state of a Raft group, reconstructed from trace events for the invariant checks.
//
// The committed prefix is the longest prefix that any server has reported as committed. Its entries
// must never change.

import type { ConfigurationView } from '../trace/events-raft.ts';
import { type LogView, ServerView } from './server-view.ts';
import type { EventIndex } from './violation.ts';

/** An election winner, and its last log index at the time. */
interface Leadership {
  readonly term: number;
  readonly node: number;
  readonly event: EventIndex;
  readonly lastIndex: number;
}

export class RaftView {
  readonly #servers = new Map<number, ServerView>();
  /** By term. */
  readonly leaderships = new Map<number, Leadership>();
  /** The term of each committed entry, and the event that first reported the commit. */
  readonly #committedTerms: number[] = [0];
  readonly #committedEvents: EventIndex[] = [-1];
  /** By index and term: the term of the preceding entry, and the append that first showed it. */
  readonly #entries = new Map<number, Map<number, { previousTerm: number; event: EventIndex }>>();
  /** The last configuration that is committed. */
  configuration: ConfigurationView = { voters: [], outgoing: [], learners: [] };
  configurationIndex = -1;
  configurationEvent: EventIndex = -1;

  server(node: number): ServerView {
    let server = this.#servers.get(node);
    if (server === undefined) this.#servers.set(node, (server = new ServerView(node)));
    return server;
  }

  servers(): IterableIterator<ServerView> {
    return this.#servers.values();
  }

  get committedIndex(): number {
    return this.#committedTerms.length - 1;
  }

  committedTermAt(index: number): number | undefined {
    return this.#committedTerms[index];
  }

  committedEventAt(index: number): EventIndex {
    return this.#committedEvents[index] ?? -1;
  }

  /** Records that this server's configuration is committed. */
  settle(server: ServerView): void {
    if (server.configurationIndex <= this.configurationIndex) return;
    if (server.configuration.voters.length === 0) return;
    this.configuration = server.configuration;
    this.configurationIndex = server.configurationIndex;
    this.configurationEvent = server.configurationEvent;
  }

  /** Extends the committed prefix by one entry. A negative term means that the term is unknown. */
  commitNext(term: number, event: EventIndex): void {
    this.#committedTerms.push(term);
    this.#committedEvents.push(event);
  }

  /**
   * False if the log conflicts with the committed prefix. By log matching, one comparison suffices.
   */
  agreesWithCommitted(log: LogView): boolean {
    const index = Math.min(this.committedIndex, log.lastIndex);
    const committed = this.#committedTerms[index]!;
    const own = log.termAt(index);
    return own === undefined || committed < 0 || own === committed;
  }

  /**
   * Returns the predecessor's term from when this entry was first seen, recording it if it is new.
   */
  knownEntry(index: number, term: number, previousTerm: number, event: EventIndex) {
    let terms = this.#entries.get(index);
    if (terms === undefined) this.#entries.set(index, (terms = new Map()));
    let known = terms.get(term);
    if (known === undefined) terms.set(term, (known = { previousTerm, event }));
    return known;
  }
}
