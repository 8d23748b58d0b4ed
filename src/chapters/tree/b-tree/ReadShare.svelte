<script lang="ts">
// A plot of the bytes transferred per operation against the percentage of reads, for both trees.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { readShare } from './sweep.ts';

let { known }: { known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={readShare}
  question="How many bytes does an operation read and write?"
  {known}
  {worker}
/>
