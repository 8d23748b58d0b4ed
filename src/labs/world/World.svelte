<script lang="ts">
// The cluster lab: a Raft cluster of a chosen size, or the swarm test run for a seed.

import { Player } from '../../kit/play/player.svelte.ts';
import ScenarioPicker from '../../kit/ui/ScenarioPicker.svelte';
import ClusterFigure from '../../kit/worlds/raft/ClusterFigure.svelte';
import type { ClusterScenario } from '../../kit/worlds/raft/scenario.ts';
import { clusterOfSize, OFFERED_SIZES, SIZES } from './scenario.ts';
import { isSwarm, SWARM_NAMES, swarmId } from './swarm-names.ts';

const choices = [
  ...SIZES.map((size) => ({
    id: `world-${size}`,
    label: `${size} servers`,
    isOffered: (OFFERED_SIZES as readonly number[]).includes(size),
  })),
  ...SWARM_NAMES.map((name) => ({
    id: swarmId(name),
    label: `swarm run: ${name}`,
    isOffered: true,
  })),
];

async function find(id: string): Promise<ClusterScenario | undefined> {
  const size = SIZES.find((one) => id === `world-${one}`);
  if (size !== undefined) return clusterOfSize(size);
  return isSwarm(id) ? (await import('./swarm.ts')).swarmOf(id) : undefined;
}
</script>

<ScenarioPicker first={clusterOfSize(5)} {choices} {find}>
  {#snippet figure(scenario)}
    <ClusterFigure
      {scenario}
      player={new Player(scenario)}
      question="How does a Raft cluster respond to faults?"
    />
  {/snippet}
</ScenarioPicker>
