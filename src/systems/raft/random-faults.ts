// Random faults for the trials of cluster figures.

import type { Random } from '../../kit/engine.ts';
import { ms } from '../../kit/text/time.ts';
import type { RaftAction } from './actions.ts';

const SERVERS = [1, 2, 3, 4, 5];
/** From less than a round trip to longer than an election. */
const PAUSES_MS = [5, 20, 60, 200, 400, 700];

/** Returns a fault or a repair, followed by a pause. */
export function randomFault(random: Random): RaftAction {
  const node = random.pick(SERVERS);
  const forTicks = ms(random.pick(PAUSES_MS));
  const partner = random.pick(SERVERS);
  const minority = SERVERS.filter((id) => id === node || id === partner);
  const groups = [minority, SERVERS.filter((id) => !minority.includes(id))];
  return random.pick<RaftAction>([
    { do: 'crash', node, forTicks },
    { do: 'restart', node, forTicks },
    { do: 'isolate', node, forTicks },
    { do: 'partition', groups, forTicks },
    { do: 'heal', forTicks },
    { do: 'tell', state: random.pick(['split vote', 'stale leader']), forTicks },
  ]);
}
