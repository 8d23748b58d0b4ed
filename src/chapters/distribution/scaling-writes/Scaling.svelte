<script lang="ts">
// Figure: throughput as servers are added, for each commit path or for each pattern of keys.
import CostBars from '../../../kit/draw/CostBars.svelte';
import type { Cost } from '../../../kit/engine.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { letterOf } from '../../../kit/worlds/nodes.ts';
import { busiestOf, keyPatterns, percentOf, type ScalingState, scaling } from './scenario.ts';
import { KEYS_CHART, PATHS_CHART } from './series.ts';
import Throughput from './Throughput.svelte';

const FIGURES = {
  paths: { scenario: scaling, chart: PATHS_CHART, question: 'Do more servers commit more?' },
  keys: { scenario: keyPatterns, chart: KEYS_CHART, question: 'Which workloads scale?' },
};

const COST_GROUPS: Record<string, readonly Cost[]> = {
  'Copying bytes': ['byte'],
  'Handling messages': ['receive', 'send', 'step', 'admit'],
  'Writing logs': ['append', 'sync', 'entry'],
  'Checking conflicts': ['decide', 'index', 'check'],
  'Routing writes': ['filter', 'feed'],
  'Accessing its store': ['write', 'read'],
};

let { compares }: { compares: keyof typeof FIGURES } = $props();

const { scenario, chart, question } = $derived(FIGURES[compares]);
</script>

{#snippet profile({ state: { cluster } }: { state: ScalingState })}
  {const busiest = $derived(cluster.result && busiestOf(cluster.result))}
  <div class="ui-stack">
    <CostBars
      unit={busiest
        ? `Percentage of CPU time on ${letterOf(busiest.node)}, the busiest of ${cluster.servers} servers`
        : 'Run a load test to see how the busiest server spends its CPU time.'}
      max={100}
      bars={Object.entries(COST_GROUPS).map(([name, costs]) => ({
        name,
        part: name,
        count:
          busiest && percentOf(costs.reduce((sum, cost) => sum + (busiest.busyWith[cost] ?? 0), 0)),
      }))}
    />
  </div>
{/snippet}

<Figure
  {scenario}
  {question}
  storyPresses={compares === 'paths' ? 5 : 3}
  stageLabel="Cluster"
  stageHeight="18rem"
  tabs={compares === 'paths' ? [{ id: 'profile', label: 'Busiest server', body: profile }] : []}
>
  {#snippet stage({ state })}<Throughput view={state} {chart} grows />{/snippet}
</Figure>
