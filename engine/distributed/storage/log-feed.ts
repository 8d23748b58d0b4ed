// Follows the log at the coordinator that the leader has assigned (PROTOCOL.md, rules 28 and 34).
//
//     follow ──> entries ──> their values, from log servers ──> applied ──> follow
//
// 1. The feeder holds a request until it has a newer version, so its silence is a failure only if the
//    leader has reported one. The server then follows the leader for a while.
// 2. An assignment lapses, so that the server cannot follow restarted coordinators whose leader has
//    not checked it (coordinator/divergence-check.ts).

import { type NodeEnvironment, type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { Call } from '../client/calls.ts';
import type { DatabaseClient } from '../client/database-client.ts';
import type { MessageOf } from '../messages.ts';
import type { ServerId, Version } from '../records.ts';
import { BatchFetcher } from './batch-fetcher.ts';
import type { RangeReplicas } from './range-replicas.ts';

/** The storage server, as the feed sees it. */
interface Host {
  readonly replicas: RangeReplicas;
  id(): ServerId;
  applied(): Version;
  apply(versions: MessageOf<'feed'>): void;
  /** Asks the leader for a new assignment now. */
  pull(): void;
}

const ASSIGNMENT_TICKS = 1_000 * TICKS_PER_MS;
/** A server without replicas serves no reads, so it need not see every version at once. */
const IDLE_PAUSE_TICKS = 80 * TICKS_PER_MS;
const NEVER = Number.POSITIVE_INFINITY;
const AVOID_TICKS = 5_000 * TICKS_PER_MS;

export class LogFeed {
  readonly #client: DatabaseClient;
  readonly #host: Host;
  readonly #fetcher: BatchFetcher;
  /** Undefined while the feed is stopped. */
  #assignment: MessageOf<'assigned'> | undefined;
  #lapseAtTicks = 0;
  /** The leader's version in the previous assignment, which the feeder should have by now. */
  #expected: Version = 0;
  #avoided = { node: 0, untilTicks: 0 };
  /** When the feeder counts as failed. Undefined while it has nothing to send, or is sending it. */
  #dueAtTicks: number | undefined;
  /** The `follow` in flight, or 0 during a fetch. */
  #request = 0;
  #sentTo: NodeId = 0;

  constructor(client: DatabaseClient, host: Host, environment: NodeEnvironment) {
    this.#client = client;
    this.#host = host;
    this.#fetcher = new BatchFetcher(client, environment);
  }

  get isRunning(): boolean {
    return this.#assignment !== undefined;
  }

  get isBehind(): boolean {
    return this.#host.applied() < this.#expected;
  }

  /** Reports whether a large message from `node` may be a part of the log. */
  awaits(node: NodeId): boolean {
    return node === this.#sentTo || this.#fetcher.awaits(node);
  }

  /** Starts the feed, or renews its assignment. */
  assign(assignment: MessageOf<'assigned'>): void {
    const { calls, nowTicks, timeoutTicks } = this.#client;
    const previous = this.#assignment;
    this.#assignment = assignment;
    this.#lapseAtTicks = nowTicks + ASSIGNMENT_TICKS;
    this.#expected = previous?.version ?? 0;
    if (previous === undefined) this.#follow();
    else if (previous.term !== assignment.term) calls.retryAt(this.#request, nowTicks);
    else if (this.#request !== 0 && assignment.version > this.#host.applied()) {
      this.#dueAtTicks ??= nowTicks + timeoutTicks;
      if (nowTicks >= this.#dueAtTicks) this.#failOver(nowTicks);
    }
  }

  stop(): void {
    this.#assignment = undefined;
    this.#client.calls.cancel(this.#request);
    this.#fetcher.cancel();
  }

  #follow(): void {
    const { calls, nowTicks, pauseTicks } = this.#client;
    const server = this.#host.id();
    const after = this.#host.applied();
    const atTicks = nowTicks + (this.#host.replicas.all.length === 0 ? IDLE_PAUSE_TICKS : 0);
    const call: Call = {
      isUrgent: true,
      message: (request) => {
        return { type: 'follow', request, server, after, term: this.#assignment?.term ?? 0 };
      },
      to: () => this.#chooseFeeder(),
      responded: (response) => {
        if (response.type === 'feed') this.#complete(response);
        return response.type === 'feed';
      },
      refused: () => {
        this.#host.pull();
        return false;
      },
      progressed: () => {
        this.#dueAtTicks = undefined;
      },
      unreachable: () => this.#failOver(this.#client.nowTicks + pauseTicks),
      giveUp: () => {},
    };
    this.#dueAtTicks = undefined;
    this.#request = calls.start(atTicks, NEVER, call, { timeoutTicks: NEVER });
  }

  #chooseFeeder(): NodeId {
    const { leader, nowTicks } = this.#client;
    if (this.#assignment === undefined || nowTicks >= this.#lapseAtTicks) return 0;
    const { feeder } = this.#assignment;
    const isAvoided = feeder === this.#avoided.node && nowTicks < this.#avoided.untilTicks;
    this.#sentTo = isAvoided ? leader.node : feeder;
    return this.#sentTo;
  }

  #failOver(atTicks: number): void {
    this.#dueAtTicks = undefined;
    this.#client.calls.retryAt(this.#request, atTicks);
    this.#avoided = { node: this.#sentTo, untilTicks: this.#client.nowTicks + AVOID_TICKS };
  }

  #complete(feed: MessageOf<'feed'>): void {
    this.#request = 0;
    const listed = this.#host.replicas.listedSpans;
    const changed = feed.entries.flatMap(({ roles }) => roles);
    const spans = changed.length === 0 ? listed : [...listed, ...changed];
    this.#fetcher.start(feed.entries, spans, (entries) => {
      this.#host.apply({ ...feed, entries });
      this.#follow();
    });
  }
}
