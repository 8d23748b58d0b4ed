// Checks Raft's invariants after every trace event.
//
//     const invariants = new RaftInvariants({ factOf });
//     world.trace = (entry) => { if (invariants.see(entry)) stop(); };
//
// The checker builds a global view of the group from the events that servers emit (raft-view.ts),
// and checks each new event against that view.
//
//   rules-election.ts   election safety, one vote per term, leader completeness, quorum overlap,
//                       monotonic terms
//   rules-log.ts        leader append-only, log matching, durability of persisted state
//   rules-commit.ts     commits need a quorum and the current term, never regress, and agree
//   rules-apply.ts      state-machine safety, equal state at equal index, exactly-once commands
//   this file           state is persisted before it is acknowledged
//
// 1. Only the first violation is reported; later events are ignored.
// 2. An event takes constant time, except for a start (linear in the log) and a configuration
//    change (2^servers). A long swarm run has millions of events.
// 3. Claims are cross-checked where possible. A leader's commit is recounted from what its peers
//    have persisted, and persisted state must be present after the next restart.
//
// Five of the invariants are from figure 3 of Ongaro and Ousterhout (2014). The others are from
// Ongaro's thesis and from the TLA+ specifications of Raft (Ongaro; etcd).

import type { WorldEvent } from '../trace/events.ts';
import type { ConfigurationView, RaftEvent, ReplicaEvent } from '../trace/events-raft.ts';
import type { SimEvent } from '../trace/events-sim.ts';
import type { Recorded } from '../trace/recorder.ts';
import { RaftView } from './raft-view.ts';
import { AppliedCommands } from './rules-apply.ts';
import { seeCommit } from './rules-commit.ts';
import { seeConfiguration, seeRole, seeTerm, seeVote } from './rules-election.ts';
import { seeAppend, seePersisted, seeSnapshot, seeStart, seeTruncate } from './rules-log.ts';
import type { ServerView } from './server-view.ts';
import { type EventIndex, type Violation, violation } from './violation.ts';

type Send = Extract<SimEvent, { type: 'net.send' }>;

/** The durable state that a message acknowledges. */
export type SentFact =
  | { readonly kind: 'vote'; readonly term: number }
  | { readonly kind: 'append'; readonly term: number; readonly index: number };

export interface InvariantsOptions {
  /** Decodes the durable state that a message acknowledges. The caller supplies the codec. */
  readonly factOf?: (send: Send) => SentFact | undefined;
  /**
   * If true, a restart that loses persisted state is not itself a violation, so that the run can
   * show the consequences. Default false.
   */
  readonly forgives?: boolean;
}

/** The invariant checker for one Raft group. */
export class RaftInvariants {
  readonly #factOf: InvariantsOptions['factOf'];
  readonly #forgives: boolean;
  readonly #view = new RaftView();
  readonly #commands = new AppliedCommands();
  #violation: Violation | undefined;

  constructor({ factOf, forgives = false }: InvariantsOptions = {}) {
    this.#factOf = factOf;
    this.#forgives = forgives;
  }

  /** The first violation, if any. */
  get violation(): Violation | undefined {
    return this.#violation;
  }

  /** Checks the next event. Returns the first violation so far, if any. */
  see(entry: Recorded<WorldEvent>): Violation | undefined {
    this.#violation ??= this.#check(entry.node, entry.event, entry.index);
    return this.#violation;
  }

  #check(node: number, event: WorldEvent, index: EventIndex): Violation | undefined {
    const { type } = event;
    if (type.startsWith('raft.')) return this.#checkRaft(node, event as RaftEvent, index);
    if (type.startsWith('replica.')) return this.#checkReplica(node, event as ReplicaEvent, index);
    return type === 'net.send' ? this.#checkSend(event, index) : undefined;
  }

  #checkRaft(node: number, event: RaftEvent, index: EventIndex): Violation | undefined {
    const view = this.#view;
    const server = view.server(node);
    switch (event.type) {
      case 'raft.start':
        return (
          seeStart(server, event, index, this.#forgives) ??
          this.#startConfiguration(node, event, index)
        );
      case 'raft.role':
        return seeRole(view, server, event.role, event.term, index);
      case 'raft.vote':
        if (event.pre || !event.granted) return undefined;
        return (
          seeTerm(server, event.term, index) ?? seeVote(server, event.term, event.candidate, index)
        );
      case 'raft.append':
        return seeAppend(view, server, event, index);
      case 'raft.truncate':
        return seeTruncate(view, server, event.lastIndex, index);
      case 'raft.persisted':
        return seePersisted(server, event, index);
      case 'raft.snapshot.install':
        seeSnapshot(server, event.index, event.term, index);
        return undefined;
      case 'raft.commit':
        return seeCommit(view, server, event.index, index);
      case 'raft.configuration':
        return seeConfiguration(view, server, event.index, event.configuration, index);
      default:
        return undefined;
    }
  }

  /** Adopts a server's initial configuration, which was already checked when it was appended. */
  #startConfiguration(
    node: number,
    { configuration, firstIndex, lastIndex }: Extract<RaftEvent, { type: 'raft.start' }>,
    index: EventIndex,
  ): undefined {
    const view = this.#view;
    const server = view.server(node);
    const isSame = (other: ServerView) =>
      other.configurationIndex <= lastIndex && isEqual(other.configuration, configuration);
    const known = [server, ...view.servers()].find(isSame);
    server.configuration = configuration;
    server.configurationIndex = known?.configurationIndex ?? firstIndex - 1;
    server.configurationEvent = known?.configurationEvent ?? index;
    if (server.configurationIndex <= view.committedIndex) view.settle(server);
  }

  #checkReplica(node: number, event: ReplicaEvent, index: EventIndex): Violation | undefined {
    const server = this.#view.server(node);
    if (event.type === 'replica.apply') return this.#commands.see(this.#view, server, event, index);
    if (event.type === 'replica.restore')
      return this.#commands.seeRestore(server, event.index, event.stateHash, index);
    return undefined;
  }

  /**
   * A vote or an acknowledgment must be durable before it is sent. Paper, figure 2; thesis, 10.2.1.
   */
  #checkSend(send: Send, index: EventIndex): Violation | undefined {
    const fact = this.#factOf?.(send);
    if (fact === undefined) return undefined;
    const server = this.#view.server(send.from);
    const { persisted, persistedIndex, log } = server;
    const what = fact.kind === 'vote' ? `a vote for ${send.to}` : `its log up to ${fact.index}`;
    const covered =
      fact.kind === 'vote'
        ? persisted.term > fact.term || (persisted.term === fact.term && persisted.vote === send.to)
        : persisted.term >= fact.term && fact.index <= Math.max(persistedIndex, log.baseIndex);
    if (covered) {
      if (fact.kind === 'append' && fact.index > server.promised.index)
        server.promised = { index: fact.index, event: index };
      return undefined;
    }
    return violation(
      'persisted before sent',
      `server ${send.from} promised ${what} in term ${fact.term}, and has persisted term ${persisted.term}, a vote for ${persisted.vote || 'no server'} and its log up to ${persistedIndex}`,
      persisted.event,
      index,
    );
  }
}

function isEqual(a: ConfigurationView, b: ConfigurationView): boolean {
  return (
    a.voters.join() === b.voters.join() &&
    a.outgoing.join() === b.outgoing.join() &&
    a.learners.join() === b.learners.join()
  );
}
