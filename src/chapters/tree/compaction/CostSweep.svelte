<script lang="ts">
// A plot of the costs of compaction against the number of runs allowed.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { againstRuns } from './sweep.ts';

let { known }: { known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={againstRuns}
  question="How much writing does allowing more runs save?"
  {known}
  {worker}
/>
