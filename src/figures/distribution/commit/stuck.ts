// Checks for two exercises on how many crashes block a transfer: one with two-phase commit, and one
// with a replicated log.

import { TICKS_PER_MS, type WorldEvent } from '../../../../engine/index.ts';
import type { Check } from '../../../exercise/check.ts';
import type { HistoryResult } from '../../../exercise/history.ts';
import { letterOf } from '../../../marks/nodes.ts';
import { nodeOf } from '../../../projections/cluster.ts';
import type { DatabaseAction } from '../../shared/database/actions.ts';
import type { DatabaseWorldEvent } from '../../shared/database/machine.ts';
import type { DatabaseScenario } from '../../shared/database/scenario.ts';
import type { DatabaseState } from '../../shared/database/state.ts';
import type { TwoPhaseAction } from '../two-phase/actions.ts';
import { HOLDERS } from '../two-phase/machine.ts';
import type { TwoPhaseState } from '../two-phase/projection.ts';
import { AMOUNT, PAY, SERVERS, SETUP, transfer, transfersIn } from './transfer.ts';

const ms = (count: number) => count * TICKS_PER_MS;

/** Formats nodes as `A, B and C`. */
function list(nodes: readonly number[]): string {
  const letters = nodes.map(letterOf);
  const last = letters.pop();
  return letters.length === 0 ? `${last}` : `${letters.join(', ')} and ${last}`;
}

const areDown = (nodes: readonly number[]) =>
  `${list(nodes)} ${nodes.length === 1 ? 'is' : 'are'} down`;

/** Passes when every participant has voted and is waiting for a decision that cannot arrive. */
export const blocksTwoPhase: Check<HistoryResult<TwoPhaseAction, TwoPhaseState, WorldEvent>> = ({
  state,
}) => {
  const { cluster, doubts } = state;
  const isDown = (id: number) => nodeOf(cluster, id)?.machine === 'down';
  const down = cluster.nodes.map(({ id }) => id).filter(isDown);
  const waiting = HOLDERS.filter((id) =>
    doubts.some(({ node, toTicks }) => node === id && toTicks === undefined),
  );
  if (down.length === 0)
    return { verdict: 'wrong', say: `Every server is up. ${outcomeOf(state)}` };
  if (HOLDERS.some(isDown))
    return {
      verdict: 'wrong',
      say: `${areDown(HOLDERS.filter(isDown))}. The goal is to block the participants while they are still up.`,
    };
  if (waiting.length === HOLDERS.length)
    return {
      verdict: 'right',
      say: `${list(waiting)} are up and have voted yes. They can neither commit nor abort, because only ${list(down)} can know the decision. Both accounts stay locked.`,
    };
  if (waiting.length > 0)
    return {
      verdict: 'wrong',
      say: `Only ${list(waiting)} is waiting for a decision. Crash the coordinator after both participants have voted, but before either learns the decision.`,
    };
  return {
    verdict: 'wrong',
    say: `No participant is waiting for ${list(down)}. ${outcomeOf(state)}`,
  };
};

function outcomeOf({ transactions }: TwoPhaseState): string {
  const last = transactions.at(-1);
  if (last === undefined) return 'No transfer has begun.';
  return last.isCommitted ? 'The transfer is committed.' : 'The transfer is aborted.';
}

/** Enough time to elect a new leader and for the other nodes to find it. */
const FAILOVER_TICKS = ms(2_500);
const TRY: DatabaseAction = { ...PAY, forTicks: FAILOVER_TICKS };
const crash = (node: number): DatabaseAction => ({ do: 'crash', node, forTicks: ms(20) });

/** The transfer scenario, with servers that crash one at a time and stay down. */
export const stopTheLog: DatabaseScenario = {
  ...transfer,
  id: 'stop-the-log',
  script: SETUP,
  opening: ['Ann and Bob have 100 each, on different servers.'],
  offers: ({ cluster }) => [
    ...SERVERS.map((node) => ({
      action: crash(node),
      kind: 'fault' as const,
      ...(nodeOf(cluster, node)?.machine === 'down' && {
        unavailable: 'This server is already down.',
      }),
    })),
    { action: TRY },
  ],
  label: (action) =>
    action.do === 'command' ? `Transfer ${AMOUNT} from Ann to Bob` : transfer.label(action),
  poster: (entries) => entries.length,
  posed: () => ['Every server is up. Crash some of them, and then try a transfer.'],
};

export const STOPPED: readonly DatabaseAction[] = [...SETUP, crash(1), crash(2), TRY];

export const stopsLog: Check<HistoryResult<DatabaseAction, DatabaseState, DatabaseWorldEvent>> = ({
  state,
}) => {
  const { cluster } = state;
  const down = SERVERS.filter((id) => nodeOf(cluster, id)?.machine === 'down');
  const last = transfersIn(state).at(-1);
  if (down.length === 0) return { verdict: 'open', say: 'Every server is up.' };
  const downSince = Math.max(
    ...down.map((id) => nodeOf(cluster, id)?.spans.at(-1)?.fromTicks ?? 0),
  );
  if (last === undefined || last.beganAtTicks < downSince)
    return { verdict: 'open', say: `${areDown(down)}. Now try a transfer.` };
  if (last.outcome === 'open')
    return {
      verdict: 'right',
      say: `It took ${down.length} crashes: without ${list(down)}, the transfer is blocked. No account is locked, and the transfer can continue once enough servers restart.`,
    };
  return {
    verdict: 'wrong',
    say: `${areDown(down)}, but the transfer still committed, at version ${last.version}.`,
  };
};
