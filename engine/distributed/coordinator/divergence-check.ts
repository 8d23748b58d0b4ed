// Finds storage servers that have applied commits which the log has since lost. That can happen
// only if coordinators were restored from older copies. Such a server must not follow the log,
// because the same versions now hold other commits.
//
//     leader's log      39 40 | 41 42 43      its term starts at 41
//     storage server    39 40   41 42         first pull in this term: after 42
//
// 1. Versions of a leader's own term come only from that leader or a later one. A server that has
//    such a version before its first pull therefore has it from a later leader, or from a lost log.
// 2. If the leader then commits a new entry, there was no later leader, so the server has diverged.
// 3. A server that first pulls in a term that starts after its version cannot be checked.

import type { NodeId } from '../../env/program.ts';
import type { LogIndex, Term } from '../../raft/message.ts';
import type { Raft } from '../../raft/raft.ts';
import type { Sender } from '../../wire/outbox.ts';
import type { DatabaseMessage, MessageOf } from '../messages.ts';
import { encodeRecord, type ServerId, type Version } from '../records.ts';

export class DivergenceCheck {
  readonly #outbox: Sender<DatabaseMessage>;
  readonly #propose: (raft: Raft, record: Uint8Array) => void;
  #term: Term = 0;
  /** No entry of an earlier term follows this version. */
  #inherited: Version = 0;
  readonly #verified = new Set<ServerId>();
  /** The end of the log when each suspect was first seen. */
  readonly #suspects = new Map<ServerId, LogIndex>();

  constructor(outbox: Sender<DatabaseMessage>, propose: (raft: Raft, record: Uint8Array) => void) {
    this.#outbox = outbox;
    this.#propose = propose;
  }

  /**
   * Returns true if the leader may serve the pull. Otherwise the server repeats it, and is told the
   * verdict once there is one: `trimmed` with a version below its own.
   */
  admits(raft: Raft, applied: Version, from: NodeId, pull: MessageOf<'pull'>): boolean {
    const { request, server, after } = pull;
    if (raft.term !== this.#term) this.#startTerm(raft);
    if (after <= this.#inherited) this.#verified.add(server);
    if (this.#verified.has(server)) return true;
    const seenAt = this.#suspects.get(server) ?? raft.status().log.lastIndex;
    this.#suspects.set(server, seenAt);
    const version = this.#inherited;
    if (applied > seenAt)
      this.#outbox.send(from, { type: 'trimmed', request, version, isMissed: true });
    else this.#propose(raft, encodeRecord({ type: 'time' }));
    return false;
  }

  #startTerm(raft: Raft): void {
    const { term, log } = raft.status();
    let index = log.lastIndex;
    while (index > log.startIndex && log.termAt(index) === term) index--;
    this.#term = term;
    this.#inherited = index;
    this.#verified.clear();
    this.#suspects.clear();
  }
}
