<script lang="ts">
// The database lab: a distributed database of a chosen size, or the swarm test run for a seed.

import ScenarioPicker from '../../kit/ui/ScenarioPicker.svelte';
import type { DatabaseScenario } from '../../kit/worlds/database/scenario.ts';
import LabFigure from './LabFigure.svelte';
import { CONSOLE_SIZES, consoleOf, labOf, SIZES } from './scenario.ts';

const SWARM = 'swarm-database';
const choices = [
  ...SIZES.map((size) => ({
    id: `lab-${size}`,
    label: `${size} storage servers`,
    isOffered: true,
  })),
  { id: SWARM, label: 'swarm run: database', isOffered: true },
  ...CONSOLE_SIZES.map((size) => ({
    id: `database-${size}`,
    label: `from the console, ${size} storage servers`,
    isOffered: false,
  })),
];

async function find(id: string): Promise<DatabaseScenario | undefined> {
  if (id === SWARM) return (await import('./swarm.ts')).databaseSwarm();
  const size = Number(/\d$/.exec(id)?.[0]);
  return worlds.some((world) => world.id === id)
    ? (id.startsWith('lab') ? labOf : consoleOf)(size)
    : undefined;
}
</script>

<ScenarioPicker first={labOf(5)} {choices} {find}>
  {#snippet figure(scenario)}<LabFigure {scenario} />{/snippet}
</ScenarioPicker>
