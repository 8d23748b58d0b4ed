<script lang="ts">
// A plot of the block reads per get against the size of the cache or of the filters.
import SweepPlot from '../../../kit/sweep/SweepPlot.svelte';
import type { Values } from '../../../kit/sweep/sweep.ts';
import { readsByBits, readsByCache } from './sweeps.ts';

let { by, known }: { by: 'cache' | 'bits'; known: readonly Values[] } = $props();

const PLOTS = {
  cache: { sweep: readsByCache, question: 'How many blocks does a get read?' },
  bits: { sweep: readsByBits, question: 'How many blocks does a get read for a missing key?' },
};

const worker = () => new Worker(new URL('./sweep-worker.ts', import.meta.url), { type: 'module' });
</script>

<SweepPlot {...PLOTS[by]} {known} {worker} />
