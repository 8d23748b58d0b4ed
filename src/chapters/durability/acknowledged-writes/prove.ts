// An exhaustive crash test that checks whether a history can lose an acknowledged write. It reruns
// the history with a power cut after each engine event, and the disk keeps, loses or tears the
// unsynced sectors.
//
//     write write write          the history, including any restarts
//     |.|.|.|.|.|.|.|.|          every crash point
//       `-> restart              once per seed
//
// The test is a generator, so the page can pause or cancel it between runs.

import type { Recorded } from '../../../kit/engine.ts';
import { actionsAt, type History, run } from '../../../kit/play/history.ts';
import type { Survival } from '../../../systems/store/world.ts';
import { clientWrites, type OrdersState, verdictOf } from './projection.ts';
import { acknowledgedWrites } from './scenario.ts';
import type { OrdersAction, OrdersEvent } from './world.ts';

export interface Loss {
  readonly history: History<OrdersAction>;
  readonly write: number;
}

/** The results accumulated so far. */
export interface Proof {
  readonly runs: number;
  readonly runsInAll: number;
  /** The total number of crash points, including those not yet tried. */
  readonly cuts: number;
  /** Acknowledged orders, summed over all runs, and how many of them were lost. */
  readonly acknowledged: number;
  readonly lost: number;
  /** Unacknowledged orders, and how many of them survived anyway. */
  readonly unacknowledged: number;
  readonly unacknowledgedKept: number;
  /** The first run that lost an acknowledged order. */
  readonly loss: Loss | undefined;
  /** The number of orders acknowledged in the history itself. */
  readonly orders: number;
}

const FIXED: readonly Survival[] = ['nothing', 'torn', 'everything'];

/**
 * Tries every crash point of `history` with three fixed disk outcomes and `seeds` random ones.
 * Yields the accumulated results after each run.
 */
export function* prove(history: History<OrdersAction>, seeds: number): Generator<Proof, Proof> {
  const whole = run(acknowledgedWrites, history);
  const cuts = whole.entries.length + 1;
  let proof: Proof = {
    runs: 0,
    runsInAll: cuts * (seeds + FIXED.length),
    cuts,
    acknowledged: 0,
    lost: 0,
    unacknowledged: 0,
    unacknowledgedKept: 0,
    loss: undefined,
    orders: acknowledgedIn(stateAfter(whole.entries)),
  };
  for (let cursor = 0; cursor < cuts; cursor++) {
    const cutActions = actionsAt(whole, cursor, { do: 'cut' });
    for (let trial = 0; trial < seeds + FIXED.length; trial++) {
      const restart: OrdersAction = { do: 'restart', survive: FIXED[trial] ?? 'chance' };
      const seed = trial < FIXED.length ? history.seed : trial;
      const tried = { ...history, seed, actions: [...cutActions, restart] };
      proof = withRun(proof, tried);
      yield proof;
    }
  }
  return proof;
}

function withRun(proof: Proof, history: History<OrdersAction>): Proof {
  const { store } = stateAfter(run(acknowledgedWrites, history).entries);
  let { acknowledged, lost, unacknowledged, unacknowledgedKept, loss } = proof;
  for (const write of clientWrites(store)) {
    const verdict = verdictOf(write, store);
    if (write.stage !== 'acknowledged') {
      unacknowledged++;
      if (verdict === 'kept') unacknowledgedKept++;
      continue;
    }
    acknowledged++;
    if (verdict === 'kept') continue;
    lost++;
    loss ??= { history, write: write.id };
  }
  return {
    ...proof,
    runs: proof.runs + 1,
    acknowledged,
    lost,
    unacknowledged,
    unacknowledgedKept,
    loss,
  };
}

function acknowledgedIn({ store }: OrdersState): number {
  return clientWrites(store).filter(({ stage }) => stage === 'acknowledged').length;
}

function stateAfter(entries: readonly Recorded<OrdersEvent>[]): OrdersState {
  return entries.reduce(acknowledgedWrites.project, acknowledgedWrites.initial);
}
