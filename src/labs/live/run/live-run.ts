// An endless run of the distributed database.
//
//     const run = new LiveRun(SANDBOX);
//     run.advance(100_000);
//     run.act({ do: 'crash', node: 1 });
//     new LiveRun(SANDBOX, run.history).advanceTo(run.nowTicks);      the same run again
//
// 1. The history lists only the reader's actions, so it does not grow with time.
// 2. The result does not depend on how time is sliced into calls of `advance`.
// 3. Only recent events and samples are kept.
// 4. Time only moves forward. To rewind, replay the history in a new run.

import { databaseNodes, Random, type Recorded } from '../../../kit/engine.ts';
import type { DatabaseAction } from '../../../systems/database/actions.ts';
import { Meter, type Sample } from '../../../systems/database/meter.ts';
import { type DatabaseState, databaseProjection } from '../../../systems/database/state.ts';
import { projectTransfers, type Transfer, withOrder } from '../../../systems/database/transfers.ts';
import { DatabaseWorld, type DatabaseWorldEvent } from '../../../systems/database/world.ts';
import type { LiveSetup } from './setup.ts';

export interface TimedAction {
  readonly atTicks: number;
  readonly action: DatabaseAction;
}

export interface LiveHistory {
  readonly setup: string;
  readonly seed: number;
  /** In time order. Actions later than the run's time are applied when it reaches them. */
  readonly actions: readonly TimedAction[];
}

/** Everything that the map draws at one instant. */
export interface Frame {
  readonly atTicks: number;
  readonly state: DatabaseState;
  readonly transfers: readonly Transfer[];
}

/** A sample, and the frame at its end. */
export type SampledFrame = Sample & Frame;

/** The number of samples that are kept. */
export const SAMPLES_MAX = 120;
/** At least this many events are kept, and at most twice as many. */
export const ENTRIES_KEPT = 4_000;
/** Reads are checked against this many of the newest versions. */
const CHECKED_VERSIONS = 500;

export class LiveRun {
  readonly setup: LiveSetup;
  /** The end of the opening, and the earliest time to which the run can be rewound. */
  readonly startTicks: number;
  readonly #world: DatabaseWorld;
  readonly #project: ReturnType<typeof databaseProjection>['project'];
  readonly #random: Random;
  readonly #meter = new Meter();
  #history: LiveHistory;
  #appliedCount = 0;
  #state: DatabaseState;
  #transfers: readonly Transfer[] = [];
  #entries: Recorded<DatabaseWorldEvent>[] = [];
  #entryCount = 0;
  #samples: readonly SampledFrame[] = [];
  #sampleAtTicks: number;
  #orderAtTicks: number;

  /** Runs the opening. The caller then advances to `openTicks`, or to any other time. */
  constructor(setup: LiveSetup, history?: LiveHistory) {
    this.setup = setup;
    this.#history = history ?? { setup: setup.id, seed: setup.seed, actions: [] };
    const { seed } = this.#history;
    const { initial, project } = databaseProjection(databaseNodes(setup.options));
    this.#state = initial;
    this.#project = project;
    this.#random = new Random(seed).fork('workload');
    let node = 0;
    let timeTicks = 0;
    const stamp = (speaker: number, atTicks: number): void => {
      node = speaker;
      timeTicks = atTicks;
    };
    const trace = (event: DatabaseWorldEvent): void =>
      this.#record({ index: this.#entryCount++, node, timeTicks, event });
    const options = { checkedVersions: CHECKED_VERSIONS, ...setup.options };
    this.#world = new DatabaseWorld({ seed, trace, stamp }, options);
    for (const spare of setup.spares ?? []) this.#world.apply({ do: 'crash', node: spare });
    for (const action of setup.opening) this.#world.apply(action);
    this.startTicks = this.#world.simulator.nowTicks;
    this.#meter.take(this.startTicks);
    this.#sampleAtTicks = this.startTicks + setup.sampleTicks;
    this.#orderAtTicks = setup.workload ? this.startTicks : Number.POSITIVE_INFINITY;
  }

  /** The time at which the run is first shown. */
  get openTicks(): number {
    return this.startTicks + this.setup.warmTicks;
  }

  /** For reading only. Use `act` to change the run. */
  get world(): DatabaseWorld {
    return this.#world;
  }

  get state(): DatabaseState {
    return this.#state;
  }

  get nowTicks(): number {
    return this.#world.simulator.nowTicks;
  }

  /** The most recent events, oldest first. The array is reused. */
  get entries(): readonly Recorded<DatabaseWorldEvent>[] {
    return this.#entries;
  }

  /** The most recent samples, oldest first. */
  get samples(): readonly SampledFrame[] {
    return this.#samples;
  }

  /** Each client's latest transfer. Empty if the setup has no workload. */
  get transfers(): readonly Transfer[] {
    return this.#transfers;
  }

  get history(): LiveHistory {
    return this.#history;
  }

  /** True if an invariant violation has halted the simulator. */
  get isHalted(): boolean {
    return this.#world.simulator.violation !== undefined;
  }

  advance(ticks: number): void {
    this.advanceTo(this.#world.simulator.nowTicks + Math.round(ticks));
  }

  /** Runs until `endTicks`, including the history's actions at that time. */
  advanceTo(endTicks: number): void {
    const { simulator } = this.#world;
    while (!this.isHalted) {
      this.#doDue(simulator.nowTicks);
      if (simulator.nowTicks >= endTicks) return;
      const actionAtTicks = this.#history.actions[this.#appliedCount]?.atTicks ?? endTicks;
      const untilTicks = Math.min(endTicks, actionAtTicks, this.#sampleAtTicks, this.#orderAtTicks);
      this.#world.run(untilTicks - simulator.nowTicks);
    }
  }

  /** Applies an action now, and drops any later actions from the history. */
  act(action: DatabaseAction): void {
    const atTicks = this.#world.simulator.nowTicks;
    this.#doDue(atTicks);
    const past = this.#history.actions.slice(0, this.#appliedCount);
    this.#history = { ...this.#history, actions: [...past, { atTicks, action }] };
    this.#doDue(atTicks);
  }

  /** The order is fixed, so that a replay matches the original run. */
  #doDue(nowTicks: number): void {
    if (this.#orderAtTicks <= nowTicks) this.#order(nowTicks);
    if (this.#sampleAtTicks <= nowTicks) this.#sample(nowTicks);
    for (const { atTicks, action } of this.#history.actions.slice(this.#appliedCount)) {
      if (atTicks > nowTicks) return;
      this.#appliedCount++;
      this.#world.apply(action);
      // The console and the swarm tests leave the connections of a killed process open.
      if (action.do === 'crash' && action.survive === 'everything' && !this.setup.replay)
        this.#world.hangUp(action.node);
    }
  }

  #order(nowTicks: number): void {
    const { workload } = this.setup;
    if (workload === undefined) return;
    this.#orderAtTicks = nowTicks + workload.everyTicks;
    const order = workload.next(this.#transfers, this.#random, nowTicks);
    if (order === undefined) return;
    const { client, ...transfer } = order;
    this.#transfers = withOrder(this.#transfers, order, nowTicks);
    this.#world.act({ do: 'command', node: client, command: { run: 'transfer', ...transfer } });
  }

  #sample(atTicks: number): void {
    this.#sampleAtTicks = atTicks + this.setup.sampleTicks;
    const sample = this.setup.sample?.(this.#world) ?? this.#meter.take(atTicks);
    const frame = { ...sample, state: this.#state, transfers: this.#transfers };
    this.#samples = [...this.#samples.slice(1 - SAMPLES_MAX), frame];
  }

  #record(entry: Recorded<DatabaseWorldEvent>): void {
    if (this.#entries.length === 2 * ENTRIES_KEPT) this.#entries.splice(0, ENTRIES_KEPT);
    this.#entries.push(entry);
    this.#state = this.#project(this.#state, entry);
    this.#transfers = projectTransfers(this.#transfers, entry);
    this.#meter.record(entry);
  }
}
