// The world of the opening commit figure: one transfer, during which any server can crash or restart.
// Every action runs until a second client has added up the balances, or until the cluster is blocked.

import type { Context } from '../../../kit/play/scenario.ts';
import { ms } from '../../../kit/text/time.ts';
import { DatabaseWorld } from '../../../systems/database/world.ts';
import { AUDIT, CLUSTER, PAYER, SETUP, TRANSFER } from './bank.ts';
import { StepRecorder, type TransferStep } from './recorder.ts';

export type CrashAction = (
  | { readonly do: 'transfer' }
  /** Runs the transfer, and crashes the leader while the entry is on its way to the followers. */
  | { readonly do: 'interrupt' }
  /** Runs the transfer, and crashes the client as soon as it has sent its request. */
  | { readonly do: 'abandon' }
  | { readonly do: 'crash' | 'restart'; readonly node: number }
) & {
  /** Stops the action after this many steps. */
  readonly steps?: number;
};

/** Enough time for an election, and for every node to find the new leader. */
const TIMEOUT_TICKS = ms(2_500);
/** The node that an action crashes, and the number of the transfer's steps before it does. */
const CRASHES = {
  interrupt: { node: 1, after: 2 },
  abandon: { node: PAYER, after: 1 },
};

export class CrashWorld {
  readonly #world: DatabaseWorld;
  readonly #recorder: StepRecorder;
  #stepsLeft = 0;

  constructor({ seed, trace }: Context<TransferStep>) {
    this.#recorder = new StepRecorder((step) => {
      this.#stepsLeft--;
      trace(step);
    });
    let [node, nowTicks] = [0, 0];
    this.#world = new DatabaseWorld(
      {
        seed,
        trace: (event) => this.#recorder.record(event, node, nowTicks),
        stamp: (...stamp) => {
          [node, nowTicks] = stamp;
        },
      },
      CLUSTER,
    );
  }

  /** Opens the accounts, and starts the transfer. */
  *setUp(): Generator<void> {
    for (const action of SETUP) {
      if (action.do === 'run') yield* this.#world.steps(action.ticks);
      else this.#world.apply(action);
      yield;
    }
    this.#recorder.emit('ready');
    this.#world.apply({ ...TRANSFER, forTicks: 0 });
  }

  *apply({ steps = Number.POSITIVE_INFINITY, ...action }: CrashAction): Generator<void> {
    if (action.do === 'interrupt' || action.do === 'abandon') {
      const { node, after } = CRASHES[action.do];
      yield* this.apply({ do: 'transfer', steps: Math.min(steps, after) });
      if (steps > after) yield* this.apply({ do: 'crash', node, steps: steps - after });
      return;
    }
    const recorder = this.#recorder;
    this.#stepsLeft = steps;
    if (action.do !== 'transfer') {
      this.#world.apply(action);
      recorder.emit(action.do, action.node);
    }
    const isCounted = (yield* this.#runUntil(() => recorder.isSettled)) && (yield* this.#count());
    if (this.#stepsLeft > 0) recorder.emit(isCounted ? 'counted' : 'blocked');
  }

  /** Sums the balances from a second client, and reports whether that succeeded. */
  *#count(): Generator<void, boolean> {
    this.#world.apply({ ...AUDIT, forTicks: 0 });
    const latest = () => this.#recorder.state.transactions.findLast(({ call }) => call === 'sum');
    return yield* this.#runUntil(() => latest()?.outcome === 'committed');
  }

  /** Returns false if the timeout or the action's last step comes first. */
  *#runUntil(isDone: () => boolean): Generator<void, boolean> {
    const { simulator } = this.#world;
    const endTicks = simulator.nowTicks + TIMEOUT_TICKS;
    while (
      this.#stepsLeft > 0 &&
      simulator.nowTicks < endTicks &&
      simulator.violation === undefined
    ) {
      if (isDone()) return true;
      simulator.run(endTicks - simulator.nowTicks, 1);
      if (this.#stepsLeft > 0) this.#recorder.flush();
      yield;
    }
    return false;
  }
}
