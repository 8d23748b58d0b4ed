// Checks for two exercises on how many crashes block a transfer: one with two-phase commit, and one
// with a replicated log.

import { letterOf } from '../../../kit/draw/nodes.ts';
import type { WorldEvent } from '../../../kit/engine.ts';
import type { Check } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { listText } from '../../../kit/ui/format.ts';
import type { DatabaseAction } from '../../../kit/worlds/database/actions.ts';
import type { DatabaseWorldEvent } from '../../../kit/worlds/database/machine.ts';
import { isDown } from '../../../kit/worlds/database/outage.ts';
import type { DatabaseScenario } from '../../../kit/worlds/database/scenario.ts';
import type { DatabaseState, TransactionView } from '../../../kit/worlds/database/state.ts';
import { ms } from '../../../kit/worlds/time.ts';
import {
  AMOUNT,
  ANN,
  blockedBy,
  PAY,
  SERVERS,
  SETUP,
  transfer,
  transfersIn,
} from './transfer-scenario.ts';
import type { TwoPhaseAction } from './two-phase/actions.ts';
import { HOLDERS } from './two-phase/machine.ts';
import { inDoubt, type TwoPhaseState } from './two-phase/projection.ts';

const list = (nodes: readonly number[]) => listText(nodes.map(letterOf));
const areDown = (nodes: readonly number[]) =>
  `${list(nodes)} ${nodes.length === 1 ? 'is' : 'are'} down`;

/** Passes when every participant has voted and is waiting for a decision that cannot arrive. */
export const blocksTwoPhase: Check<HistoryResult<TwoPhaseAction, TwoPhaseState, WorldEvent>> = ({
  state,
}) => {
  const { cluster } = state;
  const down = cluster.nodes.filter(({ machine }) => machine === 'down').map(({ id }) => id);
  const holdersDown = HOLDERS.filter((id) => down.includes(id));
  const waiting = inDoubt(state);
  if (down.length === 0) return incorrect(`Every server is up. ${outcomeOf(state)}`);
  if (holdersDown.length > 0)
    return incorrect(
      `${areDown(holdersDown)}. The goal is to block the participants while they are still up.`,
    );
  if (waiting.length === HOLDERS.length)
    return correct(
      `${list(waiting)} are up and have voted yes. They can neither commit nor abort, because only ${list(down)} can know the decision. Both accounts stay locked.`,
    );
  if (waiting.length > 0)
    return incorrect(
      `Only ${list(waiting)} is waiting for a decision. Crash the coordinator after both participants have voted, but before either learns the decision.`,
    );
  return incorrect(`No participant is waiting for ${list(down)}. ${outcomeOf(state)}`);
};

/** Describes the latest transfer as its client sees it, which is also what the figure shows. */
function outcomeOf({ requests }: TwoPhaseState): string {
  const outcome = requests.at(-1)?.outcome;
  if (outcome === undefined) return 'No transfer has begun.';
  if (outcome === 'no answer yet') return 'The client has no response to its latest transfer.';
  return outcome === 'committed'
    ? 'The latest transfer is committed.'
    : `The latest transfer ended as “${outcome}”.`;
}

/** Enough time to elect a new leader and for the other nodes to find it. */
const FAILOVER_TICKS = ms(2_500);
/** Two of the three coordinators, or both replicas of an account. */
const CRASHES_MIN = 2;
const TRY: DatabaseAction = { ...PAY, forTicks: FAILOVER_TICKS };
const crash = (node: number): DatabaseAction => ({ do: 'crash', node, forTicks: ms(20) });
const restart = (node: number): DatabaseAction => ({
  do: 'restart',
  node,
  forTicks: FAILOVER_TICKS,
});

/** The transfer scenario, with servers that the reader crashes and restarts one at a time. */
export const stopTheLog: DatabaseScenario = {
  ...transfer,
  id: 'stop-the-log',
  script: SETUP,
  opening: ['Ann and Bob have 100 each, on different servers.'],
  buttons: (state) => [
    ...SERVERS.map((node) =>
      isDown(state, node)
        ? { action: restart(node) }
        : { action: crash(node), kind: 'fault' as const },
    ),
    { action: TRY, isSuggested: true },
  ],
  label: (action) =>
    action.do === 'command' ? `Transfer ${AMOUNT} from Ann to Bob` : transfer.label(action),
  poster: (entries) => entries.length,
  prompt: () => ['Every server is up. Crash some of them, and then try a transfer.'],
};

export const STOPPED: readonly DatabaseAction[] = [...SETUP, crash(1), crash(2), TRY];

export const stopsLog: Check<HistoryResult<DatabaseAction, DatabaseState, DatabaseWorldEvent>> = ({
  entries,
  state,
}) => {
  const down = SERVERS.filter((id) => isDown(state, id));
  if (down.length === 0) return undecided('Every server is up.');
  const latest = entries.findLast(({ event }) =>
    ['node.crash', 'node.start', 'transaction.begin'].includes(event.type),
  );
  const last = transfersIn(state).at(-1);
  if (last === undefined || latest?.event.type !== 'transaction.begin')
    return undecided(`${areDown(down)}. Now try a transfer.`);
  if (last.outcome === 'committed')
    return incorrect(`${areDown(down)}, but ${resultOf(state, last)}.`);
  const cause = blockedBy(state);
  if (cause === undefined)
    return undecided(
      `${areDown(down)}. This attempt hasn’t committed, but enough servers are up. Try another transfer.`,
    );
  if (down.length > CRASHES_MIN)
    return incorrect(
      `The transfer is blocked because ${cause}, but ${down.length} servers are down. Fewer are enough, so restart some and try again.`,
    );
  return correct(
    `It took ${down.length} crashes: without ${list(down)}, ${cause}, so the transfer is blocked. No account is locked.`,
  );
};

/** Describes a transfer that finished. One that Ann can't afford only reads, so it has no entry. */
function resultOf({ log, accounts }: DatabaseState, { id }: TransactionView): string {
  const entry = log.find(({ transaction }) => transaction?.id === id);
  return entry
    ? `the transfer still committed, at version ${entry.version}`
    : `the transfer was not blocked. It moved no money only because Ann has ${accounts[ANN]} left`;
}
