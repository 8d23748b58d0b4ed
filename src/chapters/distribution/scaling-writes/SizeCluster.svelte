<script lang="ts">
// Exercise: choose a commit path and a cluster size that meet a throughput and a latency target.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { meetsTargets, SOLUTION } from './check.ts';
import Settings from './Settings.svelte';
import { sizing } from './scenario.ts';
import Workload from './Workload.svelte';

let { label, children }: { label: string; children?: Snippet } = $props();
</script>

<FigureExercise
  id="scaling-writes/size-cluster"
  {label}
  title="Meet both targets"
  question="Which cluster is fast enough?"
  scenario={sizing}
  stageHeight="20rem"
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
  {#snippet stage(player)}<Workload {player} />{/snippet}
  {#snippet controls(player)}<Settings {player} verb="set" />{/snippet}
</FigureExercise>
