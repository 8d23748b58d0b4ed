// A run of an engine that lacks a rule, to look at: a cluster like any other, which stops at the first
// thing that anyone can see go wrong.

import { drawSwarm, TICKS_PER_MS } from '../../../../engine/index.ts';
import { type ClusterScenario, clusterScenario } from '../../shared/cluster/world.ts';
import { type MakeSwarm, SCENARIOS } from './search.ts';
import { watchSymptoms } from './symptoms.ts';

export function bugScenario(id: string, make: MakeSwarm): ClusterScenario {
  const { everything } = SCENARIOS;
  return clusterScenario({
    id,
    seed: 1,
    servers: everything.servers,
    clients: everything.clients + 1,
    make: (options) => make(everything, drawSwarm(options.seed, everything), options),
    watch: watchSymptoms,
    script: [{ do: 'run', ticks: 400 * TICKS_PER_MS }],
    opening: ['Three servers are about to start. Their engine lacks a rule.'],
    offers: ['run', 'heal'],
    ticksPerMs: 100,
  });
}
