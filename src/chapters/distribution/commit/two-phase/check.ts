// The check of the exercise on blocking two-phase commit.

import type { Check } from '../../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../../kit/exercise/history.ts';
import { correct, incorrect } from '../../../../kit/exercise/verdicts.ts';
import { lettersText } from '../../../../kit/text/nodes.ts';
import { inDoubt, type TwoPhaseState } from './projection.ts';
import { type FigureEvent, PARTICIPANTS, type TwoPhaseAction } from './world.ts';

export const areDown = (nodes: readonly number[]): string =>
  `${lettersText(nodes)} ${nodes.length === 1 ? 'is' : 'are'} down`;

/** Passes when every participant has voted and is waiting for a decision that cannot arrive. */
export const blocksTwoPhase: Check<HistoryResult<TwoPhaseAction, TwoPhaseState, FigureEvent>> = ({
  state,
}) => {
  const { cluster } = state;
  const down = cluster.nodes.filter(({ machine }) => machine === 'down').map(({ id }) => id);
  const participantsDown = PARTICIPANTS.filter((id) => down.includes(id));
  const waiting = inDoubt(state);
  if (down.length === 0) return incorrect(`Every server is up. ${outcomeOf(state)}`);
  if (participantsDown.length > 0)
    return incorrect(
      `${areDown(participantsDown)}. The goal is to block the participants while they are still up.`,
    );
  if (waiting.length === PARTICIPANTS.length)
    return correct(
      `${lettersText(waiting)} are up and have voted yes. They can neither commit nor abort, because only ${lettersText(down)} can know the decision. Both accounts stay locked.`,
    );
  if (waiting.length > 0)
    return incorrect(
      `Only ${lettersText(waiting)} is waiting for a decision. Crash the coordinator at an earlier step, before either participant learns the decision.`,
    );
  return incorrect(`No participant is waiting for ${lettersText(down)}. ${outcomeOf(state)}`);
};

/** Describes the latest transfer as its client sees it. */
function outcomeOf({ requests }: TwoPhaseState): string {
  const outcome = requests.at(-1)?.outcome;
  if (outcome === undefined) return 'No transfer has begun.';
  if (outcome === 'pending') return 'The client has no response to its latest transfer.';
  return outcome === 'committed'
    ? 'The latest transfer is committed.'
    : `The latest transfer ended as “${outcome}”.`;
}
