// Storage servers follow the log by long polling: the leader holds each pull until it has a newer
// version to report. A server without replicas serves no reads, so it is updated only once per
// round of the leader's tasks (leader-tasks.ts).
//
// Once a commit path has been set, the response is an assignment, and feeds.ts serves the log.

import type { NodeId } from '../../env/program.ts';
import type { Sender } from '../../wire/outbox.ts';
import type { DatabaseMessage, MessageOf } from '../messages.ts';
import type { ServerId, Version } from '../records.ts';
import type { Assignments } from './assignments.ts';
import { ownEntries } from './own-writes.ts';
import type { CoordinatorState } from './state.ts';

/** The approximate size limit of one response. */
const RESPONSE_BYTES = 1 << 20;
/** Pulls are also heartbeats, so an idle server gets this many responses per failure timeout. */
const HEARTBEATS_PER_TIMEOUT = 4;

interface Pull {
  readonly from: NodeId;
  readonly message: MessageOf<'pull'>;
  readonly sinceTicks: number;
}

/** Returns the next part of the log for a storage server. */
export function versionsAfter(
  state: CoordinatorState,
  server: ServerId,
  after: Version,
): Omit<MessageOf<'versions'>, 'type' | 'request'> {
  const { entries, upTo } = state.tail.after(after, server, state.version, RESPONSE_BYTES);
  const own = ownEntries(state, server, entries);
  return { after, upTo, timeMs: state.timeMs, entries: own, retainsChanges: state.retainsChanges };
}

export class Pulls {
  /** Renewed in every round of the leader's tasks, once a commit path has been set. */
  assignments: Assignments | undefined;
  readonly #outbox: Sender<DatabaseMessage>;
  readonly #holdTicks: number;
  readonly #held = new Map<NodeId, Pull>();
  readonly #servers = new Map<NodeId, ServerId>();

  constructor(outbox: Sender<DatabaseMessage>, silentTicks: number) {
    this.#outbox = outbox;
    this.#holdTicks = silentTicks / HEARTBEATS_PER_TIMEOUT;
  }

  /** Responds to a new pull, or holds it in place of the server's previous one. */
  add(nowTicks: number, state: CoordinatorState, from: NodeId, message: MessageOf<'pull'>): void {
    const pull = { from, message, sinceTicks: nowTicks };
    this.#held.set(from, pull);
    this.#servers.set(from, message.server);
    this.#respondIfDue(nowTicks, state, pull, false);
  }

  /** Returns the server ID in the latest pull from a node. */
  serverAt(node: NodeId): ServerId | undefined {
    return this.#servers.get(node);
  }

  isAssigned(node: NodeId): boolean {
    return this.assignments !== undefined && this.#servers.has(node);
  }

  /** Responds to the held pulls that are due. `isRound` is true once per round of leader tasks. */
  respond(nowTicks: number, state: CoordinatorState, isRound: boolean): void {
    for (const pull of this.#held.values()) this.#respondIfDue(nowTicks, state, pull, isRound);
  }

  /** Redirects all held pulls to `leader`, which is 0 if unknown. */
  redirect(leader: NodeId): void {
    for (const [from, { message }] of this.#held) {
      const { request } = message;
      this.#outbox.send(from, { type: 'refused', request, reason: 'not leader', leader });
    }
    this.#held.clear();
    this.#servers.clear();
    this.assignments = undefined;
  }

  #respondIfDue(nowTicks: number, state: CoordinatorState, pull: Pull, isRound: boolean): void {
    const { from, message, sinceTicks } = pull;
    const { request, server, after, durable } = message;
    // A new leader may have applied less than the storage server. A response would move the server
    // back to an older version, and it would apply the following commits twice.
    if (state.version < after) return;
    if (after < state.tail.trimmed) {
      this.#held.delete(from);
      const version = state.tail.trimmed;
      const isMissed = state.map.countsOn(server, version);
      this.#outbox.send(from, { type: 'trimmed', request, version, isMissed });
      return;
    }
    if (state.commitPath !== undefined) {
      const assignment = this.assignments?.of(state, from, server);
      if (assignment === undefined) return;
      this.#held.delete(from);
      this.#outbox.send(from, { type: 'assigned', request, ...assignment }, true);
      return;
    }
    const isNew = state.version > after && (isRound || state.map.concerned.has(server));
    // The next pull reports a newer durable version, which allows the tail to be trimmed.
    const isAwaited = isRound && durable < after;
    const isLate = nowTicks >= sinceTicks + this.#holdTicks;
    if (!isNew && !isAwaited && !isLate) return;
    this.#held.delete(from);
    this.#outbox.send(from, { type: 'versions', request, ...versionsAfter(state, server, after) });
  }
}
