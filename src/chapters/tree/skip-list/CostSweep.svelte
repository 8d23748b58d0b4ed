<script lang="ts">
// A plot of the comparisons per search against the number of keys in a skip list.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { costSweep } from './sweep.ts';

let { known }: { known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={costSweep}
  question="How many keys does a search compare?"
  counting="log"
  {known}
  {worker}
/>
