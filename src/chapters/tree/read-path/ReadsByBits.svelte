<script lang="ts">
// A plot of the block reads for a missing key against the Bloom filter's bits per key.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { readsByBits } from './sweeps.ts';

let { known }: { known: readonly Values[] } = $props();

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot
  sweep={readsByBits}
  question="How many blocks does a get read for a missing key?"
  {known}
  {worker}
/>
