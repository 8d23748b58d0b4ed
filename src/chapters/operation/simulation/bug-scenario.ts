// The exercise's scenario, which stops at the first violation.

import { drawSwarm, nameSent, TICKS_PER_MS } from '../../../kit/engine.ts';
import { type RaftScenario, raftScenario } from '../../../systems/raft/scenario.ts';
import { type MakeSwarm, SWARMS } from './search.ts';
import { watchSymptoms } from './symptoms.ts';

export function bugScenario(id: string, make: MakeSwarm): RaftScenario {
  const { everything } = SWARMS;
  return raftScenario({
    id,
    servers: everything.servers,
    clients: everything.clients + 1,
    make: (options) =>
      make(everything, drawSwarm(options.seed, everything), { ...options, describe: nameSent }),
    watch: watchSymptoms,
    script: [{ do: 'run', ticks: 400 * TICKS_PER_MS }],
    opening: 'Three servers are about to start on an engine that is missing one rule.',
    buttons: ['run', 'heal'],
  });
}
