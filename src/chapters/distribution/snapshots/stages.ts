// Custom actions for the snapshot figures: a series of writes, and a lost chunk. They wait for
// conditions instead of fixed times, so they work with any timing.

import { FIRST_CLIENT, peekMessage, TICKS_PER_MS } from '../../../kit/engine.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import type { ClusterMachine } from '../../../kit/worlds/raft/machine.ts';

const WRITES = 8;
const WAIT_TICKS = 2000 * TICKS_PER_MS;
/** The maximum wait for a chunk, which spans several heartbeats. */
const CHUNK_TICKS = 300 * TICKS_PER_MS;

export const STAGES = {
  'Write x eight times': (machine) => write(machine, () => 'x'),
  'Write eight new keys': (machine) => write(machine, (index) => `k${index}`),
  'Heal and lose a chunk': loseChunk,
} satisfies Readonly<Record<string, (machine: ClusterMachine) => void>>;

export const stage = (name: keyof typeof STAGES, forTicks = 0): ClusterAction => ({
  do: 'stage',
  stage: name,
  forTicks,
});

/** Writes sequentially until the leader has all the entries. */
function write(machine: ClusterMachine, keyOf: (index: number) => string): void {
  const lastOf = () => {
    const [leader] = machine.leaders();
    return leader === undefined ? 0 : (machine.logOf(leader)?.lastIndex ?? 0);
  };
  const first = lastOf() + 1;
  for (let index = first; index < first + WRITES; index++)
    machine.call(FIRST_CLIENT, 'put', keyOf(index), String(index));
  machine.run(WAIT_TICKS, () => lastOf() >= first + WRITES - 1);
}

/** Waits for a chunk other than the first, and drops it. */
function loseChunk(machine: ClusterMachine): void {
  machine.act({ do: 'heal' });
  const find = () =>
    machine.world.inFlight().find(({ bytes }) => {
      const message = peekMessage(bytes);
      return message?.type === 'snapshot' && message.offsetBytes > 0;
    });
  machine.run(CHUNK_TICKS, () => find() !== undefined);
  const chunk = find();
  if (chunk) machine.act({ do: 'drop', message: chunk.message });
}
