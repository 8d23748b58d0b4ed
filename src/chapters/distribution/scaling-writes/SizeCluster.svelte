<script lang="ts">
// Exercise: choose a commit path and a cluster size that meet a throughput and a latency target.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { meetsTargets, SOLUTION } from './check.ts';
import { sizing } from './scenario.ts';
import { PATHS, PATHS_CHART, SIZES } from './series.ts';
import Throughput from './Throughput.svelte';

let { label, children }: { label: string; children?: Snippet } = $props();
</script>

<FigureExercise
  id="scaling-writes/size-cluster"
  {label}
  title="Meet both targets"
  question="Which cluster is fast enough?"
  scenario={sizing}
  stageHeight="18rem"
  check={meetsTargets}
  hints={[
    'If the leader is the only busy machine, change the path. If every machine is busy, add servers.',
    'Proxies and log servers each add a round trip to a commit, so use the shortest path that reaches the throughput.',
  ]}
  solution={{
    actions: [SOLUTION],
    message:
      'Use commit proxies, with enough servers that they do not share the coordinators’ CPUs. Log servers would add a round trip and a sync to every commit.',
  }}
  {children}
>
  {#snippet stage({ state })}<Throughput view={state} chart={PATHS_CHART} />{/snippet}
  {#snippet controls(player)}
    {const { line, servers } = $derived(player.state.cluster)}
    {const change = $derived((to: { line?: number; servers?: number }) => {
      player.act({ do: 'set', line, servers, ...to });
      player.seek(player.length);
    })}
    <div class="ui-row" style:flex-wrap="nowrap" style:min-width="min(100%, 20rem)">
      <SelectField
        label="Path"
        options={[...PATHS.keys()]}
        value={line}
        textOf={(index) => PATHS[index]?.name ?? ''}
        onchoose={(line) => change({ line })}
      />
      <SelectField
        label="Servers"
        options={SIZES}
        value={servers}
        onchoose={(servers) => change({ servers })}
      />
    </div>
  {/snippet}
</FigureExercise>
