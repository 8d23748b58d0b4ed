<script lang="ts">
// A plot of the false positive rate against both bits per key and the number of keys.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { falsePositiveMap } from './sweeps.ts';

let { known }: { known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={falsePositiveMap}
  question="Does the number of keys affect the rate?"
  counting="log"
  {known}
  {worker}
/>
