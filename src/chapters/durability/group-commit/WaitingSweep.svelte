<script lang="ts">
// A plot of sync count and latency against the group commit delay and the arrival rate.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { commitDelaySweep } from './sweeps.ts';

let { known }: { known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={commitDelaySweep}
  question="When is a commit delay worthwhile?"
  {known}
  {worker}
/>
