<script lang="ts">
// Plot: the time to detect a crash, against the timeout.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { detectionTime } from './sweeps.ts';

let { known }: { known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={detectionTime}
  question="How long does it take to detect a crash?"
  {known}
  {worker}
/>
