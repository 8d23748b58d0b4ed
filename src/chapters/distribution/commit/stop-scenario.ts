// The exercise on how many crashes block a transfer that commits through a replicated log.

import type { Check } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import type { StepDrafts } from '../../../kit/play/steps.ts';
import { lettersText } from '../../../kit/text/nodes.ts';
import { ms } from '../../../kit/text/time.ts';
import { type DatabaseAction, databaseLabel } from '../../../systems/database/actions.ts';
import { isDown } from '../../../systems/database/outage.ts';
import { databaseScenario } from '../../../systems/database/scenario.ts';
import type { DatabaseState, TransactionView } from '../../../systems/database/state.ts';
import { type DatabasePassage, narrateDatabase } from '../../../systems/database/story.ts';
import type { DatabaseWorldEvent } from '../../../systems/database/world.ts';
import {
  AMOUNT,
  ANN,
  CLUSTER,
  outageCause,
  SEED,
  SERVERS,
  SETUP,
  TRANSFER,
  transferAttempts,
} from './bank.ts';
import { areDown } from './two-phase/check.ts';

/** Enough time to elect a new leader and for the other nodes to find it. */
const FAILOVER_TICKS = ms(2_500);
/** Two of the three coordinators, or both replicas of an account. */
const CRASHES_MIN = 2;
const TRY: DatabaseAction = { ...TRANSFER, forTicks: FAILOVER_TICKS };
const crash = (node: number): DatabaseAction => ({ do: 'crash', node, forTicks: ms(20) });

/** Returns the action that crashes a server, or restarts it if it is down. */
export function toggleOf(state: DatabaseState, node: number): DatabaseAction {
  return isDown(state, node) ? { do: 'restart', node, forTicks: FAILOVER_TICKS } : crash(node);
}

export const stopTheLog = databaseScenario({
  id: 'stop-the-log',
  setupCount: 6,
  seed: SEED,
  ...CLUSTER,
  script: SETUP,
  opening: 'Ann and Bob have $100 each, on different servers.',
  buttons: () => [{ action: TRY }],
  label: (action) =>
    action.do === 'command' ? `Transfer $${AMOUNT} from Ann to Bob` : databaseLabel(action),
  narrate,
  prompt: 'Every server is up. Press servers to crash them, and then try a transfer.',
});

function narrate(passage: DatabasePassage): StepDrafts {
  const { action, after } = passage;
  const whole = JSON.stringify({ ...action, events: undefined });
  const setup = SETUP.findIndex((one) => JSON.stringify(one) === whole);
  if (setup === SETUP.length - 1)
    return [{ caption: 'Ann’s account is on S1 and S2, and Bob’s is on S3 and S4.', motionMs: 0 }];
  if (setup >= 0) return [];
  const steps = narrateDatabase(passage).slice(0, -1);
  const status = { caption: statusOf(after), focus: 'total', motionMs: 0 };
  if (whole !== JSON.stringify({ ...TRANSFER, forTicks: action.forTicks }))
    return [...steps, status];
  const caption = `The client starts to transfer $${AMOUNT} from Ann to Bob.`;
  return [{ caption, at: passage.first + 1, focus: 'client' }, ...steps.slice(1), status];
}

/** Describes the latest transfer. */
function statusOf(state: DatabaseState): string {
  const latest = transferAttempts(state).at(-1);
  const entry = state.log.find(({ transaction }) => latest && transaction?.id === latest.id);
  const cause = outageCause(state);
  if (cause) return `Transfers have to wait, because ${cause}.`;
  if (entry)
    return `The latest transfer has committed: both new balances are in log entry ${entry.version}.`;
  if (latest === undefined) return 'Enough servers are up to commit a transfer.';
  return latest.outcome === 'committed'
    ? 'Ann has too little left, so the latest transfer changed nothing.'
    : 'The latest transfer is not in the committed log, so it has changed neither account.';
}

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
  const last = transferAttempts(state).at(-1);
  if (last === undefined || latest?.event.type !== 'transaction.begin')
    return undecided(`${areDown(down)}. Now try a transfer.`);
  if (last.outcome === 'committed')
    return incorrect(`${areDown(down)}, but ${resultOf(state, last)}.`);
  const cause = outageCause(state);
  if (cause === undefined)
    return undecided(
      `${areDown(down)}. This attempt hasn’t committed, but enough servers are up. Try another transfer.`,
    );
  if (down.length > CRASHES_MIN)
    return incorrect(
      `The transfer is blocked because ${cause}, but ${down.length} servers are down. Fewer are enough, so restart some and try again.`,
    );
  return correct(
    `It took ${down.length} crashes: without ${lettersText(down)}, ${cause}, so the transfer is blocked. No account is locked.`,
  );
};

/** Describes a transfer that finished. One that Ann can't afford only reads, so it has no entry. */
function resultOf({ log, accounts }: DatabaseState, { id }: TransactionView): string {
  const entry = log.find(({ transaction }) => transaction?.id === id);
  return entry
    ? `the transfer still committed, at version ${entry.version}`
    : `the transfer was not blocked. It moved no money only because Ann has ${accounts[ANN]} left`;
}
