// One run of the reader's program under the judge. It records the moves, checks safety and the
// limits, and keeps the few facts that schedules need: the leaders, the calls and what was applied.
//
// A run stops at its first violation. From then on every move is refused and time stands still, so
// a schedule can continue to its end without checking.

import { Random } from '../../../kit/engine.ts';
import type { Program } from '../../../tools/runner/harness.ts';
import { type ClusterEvent, isClient } from '../sim/events.ts';
import type { ClusterOptions, Move } from '../sim/moves.ts';
import { Scheduler } from '../sim/scheduler.ts';
import { Limits } from './limits.ts';
import type { Violation } from './replay.ts';
import { Safety } from './safety.ts';

/** The limits on the faults of a run. */
export interface Rules {
  /** The run ends without a verdict on progress if more leaders than this are elected. */
  readonly leadersMax: number;
  /** Whether a server may start again after a crash. */
  readonly restarts: boolean;
}

export type Listener = (event: ClusterEvent) => void;

export class TestRun {
  readonly scheduler: Scheduler;
  readonly rules: Rules;
  readonly moves: Move[] = [];
  /** The source of the schedule's choices. */
  random: Random;
  /** They run in the middle of a move, so they must use `scheduler.after` to make another. */
  listeners: Listener[] = [];
  /** The first `leads` event of each term, in the order of the elections. */
  readonly elections: Extract<ClusterEvent, { type: 'leads' }>[] = [];
  /** The `call` event of each client that is waiting for a result. */
  readonly pending = new Map<number, Extract<ClusterEvent, { type: 'call' }>>();
  readonly keys = new Set<string>();
  /** The servers that have applied each log index that holds a request. */
  readonly applied = new Map<number, Set<number>>();
  /** The servers that have started at least once. */
  readonly started = new Set<number>();
  /**
   * The number of times so far that a server has sent messages or announced a victory. A handler
   * counts once unless it saves in between, because each crash would leave the same saved state.
   */
  crashPoints = 0;
  #isSending = false;
  readonly #safety: Safety;
  readonly #limits = new Limits();
  #violation: Violation | undefined;

  constructor(program: Program, options: ClusterOptions, rules: Rules) {
    this.rules = rules;
    this.#safety = new Safety(options);
    this.random = new Random(options.seed).fork('schedule');
    this.scheduler = new Scheduler(program, options, (event) => this.#observe(event));
    this.scheduler.moves = this.moves;
  }

  get isOver(): boolean {
    return this.scheduler.movesLeft <= 0;
  }

  get ids(): readonly number[] {
    return this.scheduler.ids;
  }

  get majority(): number {
    return (this.ids.length >> 1) + 1;
  }

  /** The IDs of the servers that are up. */
  get running(): number[] {
    return this.ids.filter((id) => this.scheduler.cluster.server(id).isUp);
  }

  /** The server that was elected most recently. It may have been deposed since. */
  get leader(): number | undefined {
    return this.elections.at(-1)?.node;
  }

  shuffled<T>(items: readonly T[]): T[] {
    const shuffled: T[] = [];
    for (const item of items) shuffled.splice(this.random.below(shuffled.length + 1), 0, item);
    return shuffled;
  }

  /** Stops the run with a violation, unless it has stopped already. */
  fail(violation: Violation): void {
    if (this.isOver) return;
    this.#violation = violation;
    this.#stop();
  }

  /** A safety violation takes precedence, because it may be the cause of any other. */
  verdict(): Violation | undefined {
    return this.#safety.verdict() ?? this.#violation;
  }

  #stop(): void {
    this.scheduler.movesLeft = 0;
  }

  #observe(event: ClusterEvent): void {
    if (this.isOver) return;
    this.#safety.observe(event);
    if (this.#safety.violation) this.#stop();
    const excess = this.#limits.check(event);
    if (excess) this.fail(excess);
    this.#record(event);
    this.#countCrashPoints(event);
    for (const listener of this.listeners) listener(event);
  }

  #countCrashPoints({ type, node }: ClusterEvent): void {
    if (type === 'leads' || (type === 'send' && !isClient(node))) {
      if (!this.#isSending) this.crashPoints++;
      this.#isSending = true;
    } else if (type === 'save' || type === 'receive' || type === 'fire' || type === 'start')
      this.#isSending = false;
  }

  #record(event: ClusterEvent): void {
    if (event.type === 'start') this.started.add(event.node);
    else if (event.type === 'return') this.pending.delete(event.node);
    else if (event.type === 'call') {
      this.pending.set(event.node, event);
      this.keys.add(event.call.key);
    } else if (event.type === 'applied' && event.request)
      this.applied.set(event.index, (this.applied.get(event.index) ?? new Set()).add(event.node));
    else if (event.type === 'leads' && !this.elections.some(({ term }) => term === event.term)) {
      this.elections.push(event);
      if (this.elections.length > this.rules.leadersMax) this.#stop();
    }
  }
}
