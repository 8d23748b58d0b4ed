// Custom actions for the snapshot figures: a series of writes, and a lost chunk. They wait for
// conditions instead of fixed times, so they work with any timing.

import { FIRST_CLIENT, peekMessage, TICKS_PER_MS } from '../../../kit/engine.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import type { RaftWorld } from '../../../systems/raft/world.ts';

const WRITES = 8;
const WAIT_TICKS = 2000 * TICKS_PER_MS;
/** The maximum wait for a chunk, which spans several heartbeats. */
const CHUNK_TICKS = 300 * TICKS_PER_MS;

export const STAGES = {
  'Write x eight times': (world) => write(world, () => 'x'),
  'Write eight new keys': (world) => write(world, (index) => `k${index}`),
  'Heal and lose a chunk': loseChunk,
} satisfies Readonly<Record<string, (world: RaftWorld) => void>>;

export const stage = (name: keyof typeof STAGES, forTicks = 0): RaftAction => ({
  do: 'stage',
  stage: name,
  forTicks,
});

/** Writes sequentially until the leader has all the entries. */
function write(world: RaftWorld, keyOf: (index: number) => string): void {
  const lastOf = () => {
    const [leader] = world.leaders();
    return leader === undefined ? 0 : (world.logOf(leader)?.lastIndex ?? 0);
  };
  const first = lastOf() + 1;
  for (let index = first; index < first + WRITES; index++)
    world.call(FIRST_CLIENT, 'put', keyOf(index), String(index));
  world.run(WAIT_TICKS, () => lastOf() >= first + WRITES - 1);
}

/** Waits for a chunk other than the first, and drops it. */
function loseChunk(world: RaftWorld): void {
  world.act({ do: 'heal' });
  const find = () =>
    world.simulator.inFlight().find(({ bytes }) => {
      const message = peekMessage(bytes);
      return message?.type === 'snapshot' && message.offsetBytes > 0;
    });
  world.run(CHUNK_TICKS, () => find() !== undefined);
  const chunk = find();
  if (chunk) world.act({ do: 'drop', message: chunk.message });
}
