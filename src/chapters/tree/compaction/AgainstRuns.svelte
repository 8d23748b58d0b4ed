<script lang="ts">
// A plot of the write amplification of both compaction policies against the number of runs allowed.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { againstRuns } from './sweeps.ts';

let { known }: { known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={againstRuns}
  question="How much writing does allowing more runs save?"
  {known}
  {worker}
/>
