// A run of the reader's Raft under a continuous workload, checked for safety as it advances.
//
//     const run = new LiveRun(program, 3);
//     run.advanceTo(2_000);
//     run.act({ do: 'kill' });
//     run.rewoundTo(1_500);       a new run, which will repeat the kill at 2,000 ms
//
// 1. The result does not depend on how time is sliced into calls of `advanceTo`.
// 2. The run ends at the first violation, or at a limit that bounds its memory.

import { Random, TICKS_PER_MS } from '../../../../kit/engine.ts';
import type { ActionMark } from '../../../../kit/play/live-player.svelte.ts';
import type { Sample } from '../../../../systems/database/meter.ts';
import type { Program } from '../../../../tools/runner/harness.ts';
import type { Violation } from '../../judge/replay.ts';
import { Safety } from '../../judge/safety.ts';
import type { ClusterEvent } from '../../sim/events.ts';
import { HEALTHY } from '../../sim/links.ts';
import type { Run } from '../../sim/moves.ts';
import { Scheduler } from '../../sim/scheduler.ts';
import type { Call } from '../../solutions/api.ts';
import type { ClusterView } from './cluster-view.ts';
import { applyAction } from './faults.ts';
import { Observer } from './observer.ts';
import {
  type Action,
  CLIENTS,
  RUN_MS_MAX,
  SAMPLE_MS,
  SAMPLES_MAX,
  SEED,
  type TimedAction,
} from './setup.ts';

/** One sample of the chart, and the cluster at its end. */
export interface Frame extends Sample {
  readonly view: ClusterView;
}

/** Longer than on the judge's network, so that one speed shows both a message and an election. */
const LATENCY = { latencyMsMin: 15, latencyMsMax: 20 };
/** Allows for four hops and one heartbeat interval. */
const CLIENT_TIMEOUT_MS = 250;
/** A client pauses between calls, so that the result can be read. */
const PAUSE_MS = [70, 130] as const;
const KEYS = ['x', 'y'];

/** Five correct servers make 10,000 to 20,000 moves in a whole run. */
const MOVES_MAX = 200_000;
const IN_FLIGHT_MAX = 1_000;

export class LiveRun {
  violation: Violation | undefined;
  /** The explanation, once the run has reached a limit. */
  limit: string | undefined;
  /** The reader's actions that have taken effect. */
  readonly marks: ActionMark[] = [];
  readonly #scheduler: Scheduler;
  readonly #observer: Observer;
  readonly #safety = new Safety();
  readonly #random = new Random(SEED).fork('workload');
  #actions: readonly TimedAction[] = [];
  #appliedCount = 0;
  /** Before this time the run repeats an earlier one, so it needs no frames and no search. */
  #repeatsUntilMs = 0;
  #hasUncheckedRead = false;
  #valueCount = 0;
  #sampleAtMs = 0;
  #frames: Frame[] = [];

  constructor(program: Program, servers: number) {
    const scheduler = new Scheduler(program, { seed: SEED, servers }, (event) => this.#on(event));
    this.#scheduler = scheduler;
    this.#observer = new Observer(scheduler);
    scheduler.moves = [];
    scheduler.movesLeft = MOVES_MAX;
    scheduler.links.conditions = { ...HEALTHY, ...LATENCY };
    scheduler.clients.timeoutMs = CLIENT_TIMEOUT_MS;
    scheduler.after(0, () => scheduler.startAll());
    for (const client of CLIENTS) this.#callLater(client);
  }

  get nowMs(): number {
    return this.#scheduler.nowMs;
  }

  get view(): ClusterView {
    return this.#observer.view;
  }

  /** The moves so far, from which the judge can replay and shrink the run. */
  get recording(): Run {
    return { options: this.#scheduler.cluster.options, moves: this.#scheduler.moves ?? [] };
  }

  /** Returns the frames since the previous call. */
  takeFrames(): Frame[] {
    return this.#frames.splice(0);
  }

  advanceTo(toMs: number): void {
    while (!this.#hasEnded()) {
      const next = this.#actions[this.#appliedCount];
      const untilMs = Math.min(toMs, next?.atMs ?? toMs, this.#sampleAtMs, RUN_MS_MAX);
      this.#scheduler.advance(untilMs - this.nowMs, () => this.#hasEnded());
      if (this.#hasEnded()) return;
      if (this.#sampleAtMs <= this.nowMs) this.#sample();
      if (next !== undefined && next.atMs <= this.nowMs) this.#apply(next.action);
      else if (this.nowMs >= toMs) return;
    }
  }

  /** Applies an action now, and discards the later actions of a rewound run. */
  act(action: Action): void {
    if (this.#hasEnded()) return;
    this.#actions = [...this.#actions.slice(0, this.#appliedCount), { atMs: this.nowMs, action }];
    this.advanceTo(this.nowMs);
  }

  /** Returns a new run with the same actions, at an earlier time. */
  rewoundTo(toMs: number): LiveRun {
    const { program, options } = this.#scheduler.cluster;
    const run = new LiveRun(program, options.servers);
    run.#actions = this.#actions;
    run.#repeatsUntilMs = toMs;
    run.advanceTo(toMs);
    return run;
  }

  #apply(action: Action): void {
    this.#appliedCount++;
    const name = applyAction(this.#scheduler, action, this.view.leader);
    if (name) this.marks.push({ atTicks: this.nowMs * TICKS_PER_MS, name });
    this.#observer.invalidate();
  }

  #hasEnded(): boolean {
    // Only the result of a get can make a history of gets and puts nonlinearizable.
    this.violation ??= this.#hasUncheckedRead ? this.#safety.verdict() : this.#safety.violation;
    this.#hasUncheckedRead = false;
    this.limit ??= limitReached(this.#scheduler);
    return this.violation !== undefined || this.limit !== undefined;
  }

  #on(event: ClusterEvent): void {
    this.#safety.observe(event);
    this.#observer.observe(event);
    if (event.type !== 'return') return;
    if (event.call.kind === 'get' && event.atMs >= this.#repeatsUntilMs)
      this.#hasUncheckedRead = true;
    this.#callLater(event.node);
  }

  /** Each client makes one call at a time, so an outage builds no backlog. */
  #callLater(client: number): void {
    this.#scheduler.after(this.#random.between(...PAUSE_MS), () =>
      this.#scheduler.clients.call(client, this.#nextCall()),
    );
  }

  /** Every put writes a new value, which keeps the linearizability check fast. */
  #nextCall(): Call {
    const key = KEYS[this.#random.below(KEYS.length)] as string;
    if (this.#random.chance(1, 2)) return { kind: 'get', key };
    return { kind: 'put', key, value: String(++this.#valueCount) };
  }

  #sample(): void {
    this.#sampleAtMs += SAMPLE_MS;
    const sample = this.#observer.takeSample();
    if (this.nowMs < this.#repeatsUntilMs) return;
    this.#frames = [...this.#frames.slice(1 - SAMPLES_MAX), { ...sample, view: this.view }];
  }
}

function limitReached({ cluster, movesLeft, nowMs }: Scheduler): string | undefined {
  if (cluster.inFlight.size > IN_FLIGHT_MAX)
    return `More than ${IN_FLIGHT_MAX.toLocaleString('en')} messages are in flight. Check for a handler that sends several messages for each one that it receives.`;
  if (movesLeft <= 0)
    return `The servers have handled ${MOVES_MAX.toLocaleString('en')} messages and timers. Check for a very short timer, or for messages that trigger each other forever.`;
  if (nowMs >= RUN_MS_MAX)
    return `A run lasts at most ${RUN_MS_MAX / 1_000} simulated seconds, because the log is never compacted and every save writes all of it. No safety property was violated.`;
  return undefined;
}
