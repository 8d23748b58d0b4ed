// Checks for the exercises. Two lose an acknowledged write, each in a different way, and the third
// shows that nothing is lost with sync full on an honest disk.

import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { DURABLE, LOST } from '../../../kit/text/concepts.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import type { StoreState } from '../../../systems/store/projections/store.ts';
import { clientWrites, type OrdersState, writesWithVerdict } from './projection.ts';
import type { Proof } from './prove.ts';
import { acknowledgedWrites } from './scenario.ts';
import type { OrdersAction, OrdersEvent } from './world.ts';

/** The chapter's scenario with an empty script, as the starting point for exercises. */
export const noOrders: typeof acknowledgedWrites = {
  ...acknowledgedWrites,
  script: [],
  prompt: acknowledgedWrites.opening,
};

type Submission = HistoryResult<OrdersAction, OrdersState, OrdersEvent>;

/** Setup opens the store once, so only a second open is a restart. */
const wasRestarted = ({ opens }: StoreState) => opens > 1;

/** Reports whether the disk was lying during any write or power cut. */
function hasLied({ history }: Submission): boolean {
  let lies = false;
  return history.actions.some((action) => {
    if (action.do === 'lie') lies = action.lies;
    return lies && (action.do === 'write' || action.do === 'cut');
  });
}

function tooEarly(store: StoreState): Verdict | undefined {
  if (store.phase === 'off') return undecided('Turn it on again to see which orders survive.');
  return wasRestarted(store) ? undefined : undecided('Nothing is lost yet. Cut the power.');
}

/** Passes if an acknowledged write was lost although the disk never lied. */
export function losesUnsynced(submission: Submission): Verdict {
  const { store } = submission.state;
  const early = tooEarly(store);
  if (early) return early;
  if (hasLied(submission))
    return incorrect('The disk lied in this run. This exercise requires an honest disk.');
  const [lost] = writesWithVerdict(store, 'lost');
  if (lost === undefined) return incorrect(nothingMissing(store));
  return correct([
    `Order ${lost.id} was acknowledged and then `,
    LOST,
    '. With sync ',
    { code: lost.sync },
    ', the acknowledgment meant only that it was in the page cache.',
  ]);
}

/** Passes if a write that was acknowledged as durable was lost. */
export function losesPromised({ state: { store } }: Submission): Verdict {
  const early = tooEarly(store);
  if (early) return early;
  const [broken] = writesWithVerdict(store, 'broken');
  if (broken !== undefined)
    return correct([
      `Order ${broken.id} was acknowledged as `,
      DURABLE,
      store.phase === 'refused' ? ', but the store can no longer be opened.' : ', but it is gone.',
      ' The disk confirmed a sync that it hadn’t performed.',
    ]);
  const [lost] = writesWithVerdict(store, 'lost');
  if (lost === undefined) return incorrect(nothingMissing(store));
  return incorrect(
    sentence`Order ${lost.id} is lost, but it was never acknowledged as ${DURABLE}. Lose an order that was.`,
  );
}

function nothingMissing(store: StoreState): string {
  const acknowledged = clientWrites(store).filter(({ stage }) => stage === 'acknowledged');
  if (acknowledged.length === 0) return 'No order had been acknowledged before the power cut.';
  return `Every acknowledged order survived: ${acknowledged.map(({ id }) => id).join(', ')}.`;
}

/** The minimum number of acknowledged orders for a meaningful crash test. */
export const PROOF_ORDERS_MIN = 3;

/** Passes if no acknowledged write was lost at any crash point. */
export function losesNothing({ orders, runs, cuts, acknowledged, lost, loss }: Proof): Verdict {
  if (orders < PROOF_ORDERS_MIN)
    return undecided(
      `Only ${orders} acknowledged ${orders === 1 ? 'order' : 'orders'}: write at least ${PROOF_ORDERS_MIN}, then run the test.`,
    );
  if (loss !== undefined)
    return incorrect([
      `In ${runs} runs, ${lost} acknowledged orders were `,
      LOST,
      `. The first was order ${loss.write}.`,
    ]);
  return correct(
    `In ${runs} runs at ${cuts} crash points, all ${acknowledged} acknowledged orders survived.`,
  );
}

// Solutions.

export const UNSYNCED: readonly OrdersAction[] = [
  { do: 'write', sync: 'none' },
  { do: 'cut' },
  { do: 'restart', survive: 'nothing' },
];

export const LIED_TO: readonly OrdersAction[] = [
  { do: 'lie', lies: true },
  { do: 'write', sync: 'full' },
  { do: 'cut' },
  { do: 'restart', survive: 'nothing' },
];

export const SAFE: readonly OrdersAction[] = [
  { do: 'write', sync: 'full' },
  { do: 'write', sync: 'full' },
  { do: 'write', sync: 'full' },
];
