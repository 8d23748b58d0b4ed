// Time stops after a repair, unless the repair lets the leader complete a request that is waiting.

import { actionsAt, run } from '../../kit/play/history.ts';
import type { PlayerOf } from '../../kit/play/player.svelte.ts';
import { ms } from '../../kit/text/time.ts';
import type { RaftAction } from '../../systems/raft/actions.ts';
import { leadersOf } from '../../systems/raft/projection/state.ts';
import type { RaftScenario } from '../../systems/raft/scenario.ts';
import { reachOf } from '../../systems/raft/situation.ts';

const REPAIRS: readonly RaftAction['do'][] = ['restart', 'resume', 'heal', 'partition'];
/** Enough for a heartbeat, and for the round trips in which a follower catches up. */
const RESPONSE_TICKS_MAX = ms(300);

/** Returns the action, lengthened to the response if a trial run shows that one follows. */
export function untilResponse(player: PlayerOf<RaftScenario>, action: RaftAction) {
  const { scenario, state } = player;
  const [leader] = leadersOf(state);
  const isWaiting = state.operations.at(-1)?.outcome === 'open' && REPAIRS.includes(action.do);
  if (!isWaiting || !leader || reachOf(state, leader).hasQuorum) return action;
  const { until, ...repair } = action;
  const fixedTicks = until ? 0 : (action.forTicks ?? 0);
  const trial = { ...repair, forTicks: RESPONSE_TICKS_MAX };
  const actions = actionsAt(player.run, player.cursor, trial, scenario.shorten);
  const { entries, spans } = run(scenario, { ...player.run.history, actions });
  const own = entries.slice(spans.at(-1)!.first);
  const response = own.find(
    ({ event }) => event.type === 'client.return' && event.outcome === 'ok',
  );
  const forTicks = response ? response.timeTicks - own[0]!.timeTicks + 1 : 0;
  return forTicks > fixedTicks ? { ...repair, forTicks } : action;
}
