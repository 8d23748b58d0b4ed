<script lang="ts">
// Charts of write, read and space amplification over time, for both compaction policies.
import PairCharts from '../../../kit/draw/PairCharts.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { factor } from './caption.ts';
import { COST_TITLES, type CostName } from './projection.ts';
import type { compaction } from './scenario.ts';
import { POLICIES, type Policy } from './world.ts';

let { player }: { player: PlayerOf<typeof compaction> } = $props();
</script>

<PairCharts
  points={player.state.points}
  all={player.stateAt(player.length).points}
  measures={Object.entries(COST_TITLES)}
  systems={POLICIES.map((policy) => [policy, policy] as const)}
  xName="batch"
  xOf={({ batch }) => batch}
  yOf={(point, policy, cost) => point[policy as Policy][cost as CostName]}
  format={factor}
  label="Costs after each batch"
/>
