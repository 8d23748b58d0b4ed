import type { NodeId } from '../../../../engine/env/program.ts';
import { World } from '../../../../engine/sim/world.ts';
import { scribe, type Told } from './scribe.ts';
import type { Nodes } from './suite.ts';

const STEP_TICKS = 1000;

export async function inSimulator(): Promise<Nodes> {
  const told = new Map<NodeId, Told[]>([1, 2, 3].map((id) => [id, []]));
  let speaker = 0;
  const world = new World({
    seed: 1,
    nodes: [1, 2, 3].map((id) => ({ id, program: scribe })),
    network: { lossPpm: 50_000 },
    stamp: (node) => {
      speaker = node;
    },
    trace: (event) => {
      if (event.type === 'database.answer') told.get(speaker)?.push(event.answer as Told);
    },
  });
  return {
    told: (id) => told.get(id) as Told[],
    command: (node, command) => void world.act({ do: 'command', node, command }),
    kill: async (node) => void world.act({ do: 'crash', node }),
    restart: async (node) => void world.act({ do: 'restart', node }),
    pass: async () => void world.run(STEP_TICKS),
    close: async () => {},
  };
}
