// The world of the opening commit figure: one transfer, during which any server can crash or restart.
// Every action runs until a second client has added up the balances, or until the cluster is blocked.

import type { Context } from '../../../kit/play/scenario.ts';
import type { DatabaseMachine } from '../../../kit/worlds/database/machine.ts';
import { ms } from '../../../kit/worlds/time.ts';
import { type Step, StepRecorder } from './steps.ts';
import { COUNT, PAY, SETUP, transfer } from './transfer-scenario.ts';

export type CrashAction = (
  | { readonly do: 'transfer' }
  /** Runs the transfer, and crashes the leader while the entry is on its way to the followers. */
  | { readonly do: 'interrupt' }
  | { readonly do: 'crash' | 'restart'; readonly node: number }
) & {
  /** Stops the action after this many steps. */
  readonly steps?: number;
};

/** Enough time for an election, and for every node to find the new leader. */
const TIMEOUT_TICKS = ms(2_500);
const LEADER = 1;
/** The request and its replication. */
const STEPS_BEFORE_CRASH = 2;

export class CrashWorld {
  readonly #machine: DatabaseMachine;
  readonly #recorder: StepRecorder;
  #stepsLeft = 0;

  constructor({ seed, trace }: Context<Step>) {
    this.#recorder = new StepRecorder((step) => {
      this.#stepsLeft--;
      trace(step);
    });
    let [node, nowTicks] = [0, 0];
    this.#machine = transfer.create({
      seed,
      trace: (event) => this.#recorder.record(event, node, nowTicks),
      stamp: (...stamp) => {
        [node, nowTicks] = stamp;
      },
    });
    for (const action of SETUP) this.#machine.apply(action);
    this.#recorder.emit('ready');
    this.#machine.apply({ ...PAY, forTicks: 0 });
  }

  *apply({ steps = Number.POSITIVE_INFINITY, ...action }: CrashAction): Generator<void> {
    if (action.do === 'interrupt') {
      yield* this.apply({ do: 'transfer', steps: Math.min(steps, STEPS_BEFORE_CRASH) });
      if (steps > STEPS_BEFORE_CRASH)
        yield* this.apply({ do: 'crash', node: LEADER, steps: steps - STEPS_BEFORE_CRASH });
      return;
    }
    const recorder = this.#recorder;
    this.#stepsLeft = steps;
    if (action.do !== 'transfer') {
      this.#machine.apply(action);
      recorder.emit(action.do, action.node);
    }
    const isCounted = (yield* this.#runUntil(() => recorder.isSettled)) && (yield* this.#count());
    if (this.#stepsLeft > 0) recorder.emit(isCounted ? 'counted' : 'blocked');
  }

  /** Sums the balances from a second client, and reports whether that succeeded. */
  *#count(): Generator<void, boolean> {
    this.#machine.apply({ ...COUNT, forTicks: 0 });
    const latest = () => this.#recorder.state.transactions.findLast(({ call }) => call === 'sum');
    return yield* this.#runUntil(() => latest()?.outcome === 'committed');
  }

  /** Returns false if the timeout or the action's last step comes first. */
  *#runUntil(isDone: () => boolean): Generator<void, boolean> {
    const { world } = this.#machine;
    const endTicks = world.nowTicks + TIMEOUT_TICKS;
    while (this.#stepsLeft > 0 && world.nowTicks < endTicks && world.violation === undefined) {
      if (isDone()) return true;
      world.run(endTicks - world.nowTicks, 1);
      if (this.#stepsLeft > 0) this.#recorder.flush();
      yield;
    }
    return false;
  }
}
