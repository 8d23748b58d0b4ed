// The state of one Raft server, reconstructed from its events: term, log and durable prefix.
//
//     base        1 . . . . 4 | 5  6  7  8  9            terms of entries after the base
//     (snapshot, its term)     | 2  2  3  3  3
//                                      ^persisted        durable up to here
//
// The view survives crashes, and keeps the terms of entries that the server has compacted. Only
// terms are stored: a leader creates one entry per index, so (index, term) identifies an entry.

import type { ConfigurationView, RaftRole } from '../trace/events-raft.ts';
import type { EventIndex } from './violation.ts';

/** The terms of a log's entries, and the events that appended them. Indexes start at 1. */
export class LogView {
  /** Entries up to this index are in a snapshot or were never observed. */
  baseIndex = 0;
  /** The term at `baseIndex`: 0 before the first entry, and undefined if unknown. */
  baseTerm: number | undefined = 0;
  readonly #terms: number[] = [];
  readonly #events: EventIndex[] = [];

  get lastIndex(): number {
    return this.baseIndex + this.#terms.length;
  }

  /** Returns undefined for an index before the base or after the end. */
  termAt(index: number): number | undefined {
    if (index === this.baseIndex) return this.baseTerm;
    return this.#terms[index - this.baseIndex - 1];
  }

  get lastTerm(): number {
    return this.termAt(this.lastIndex) ?? 0;
  }

  /** Returns the event that appended the entry, or -1 if there is none. */
  eventAt(index: number): EventIndex {
    return this.#events[index - this.baseIndex - 1] ?? -1;
  }

  push(term: number, event: EventIndex): void {
    this.#terms.push(term);
    this.#events.push(event);
  }

  truncate(lastIndex: number): void {
    const length = Math.max(0, lastIndex - this.baseIndex);
    this.#terms.length = Math.min(length, this.#terms.length);
    this.#events.length = this.#terms.length;
  }

  /** Empties the log, so that it restarts after `baseIndex`. */
  reset(baseIndex: number, baseTerm: number | undefined): void {
    this.baseIndex = baseIndex;
    this.baseTerm = baseTerm;
    this.#terms.length = 0;
    this.#events.length = 0;
  }
}

/** A fact together with the event that reported it. */
interface Observed {
  readonly event: EventIndex;
}

/** The observed state of one server, which the rules check and update. */
export class ServerView {
  readonly node: number;
  role: RaftRole = 'follower';
  term = 0;
  termEvent: EventIndex = -1;
  readonly log = new LogView();
  commitIndex = 0;
  commitEvent: EventIndex = -1;
  /** The last applied index of this boot. */
  appliedIndex = 0;
  configuration: ConfigurationView = { voters: [], outgoing: [], learners: [] };
  configurationIndex = 0;
  configurationEvent: EventIndex = -1;
  /** The term and vote that the server has reported as durable. */
  persisted: Observed & { readonly term: number; readonly vote: number } = {
    event: -1,
    term: 0,
    vote: 0,
  };
  persistedIndex = 0;
  /** The highest index acknowledged to a leader, lowered when the log is truncated. */
  promised: Observed & { readonly index: number } = { event: -1, index: 0 };
  /** The votes cast since the last boot, by term. */
  readonly votes = new Map<number, Observed & { readonly candidate: number }>();

  constructor(node: number) {
    this.node = node;
  }

  /** Reports whether the server has persisted this entry, or a snapshot that covers it. */
  holdsDurably(index: number, term: number): boolean {
    if (index < this.log.baseIndex) return true;
    return index <= this.persistedIndex && this.log.termAt(index) === term;
  }
}
