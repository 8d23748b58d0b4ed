<script lang="ts">
// A plot of write latency against the maximum group size.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { latencyAgainstGroup } from './sweeps.ts';

let { known }: { known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={latencyAgainstGroup}
  question="How does the maximum group size affect latency?"
  counting="log"
  {known}
  {worker}
/>
